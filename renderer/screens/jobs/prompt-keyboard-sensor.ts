import { KeyboardSensor, type KeyboardSensorProps } from '@dnd-kit/core';

/**
 * dnd-kit's keyboard sensor only starts listening on the next tick, so it misses fast key presses. This
 * subclass captures them and replays them in order.
 */
export class PromptKeyboardSensor extends KeyboardSensor {
  constructor(props: KeyboardSensorProps) {
    super(props);
    const early = (event: KeyboardEvent) => {
      event.preventDefault();
      event.stopImmediatePropagation();
      setTimeout(() => event.target?.dispatchEvent(new KeyboardEvent(event.type, event)));
    };
    // The key that started the drag is already past the capture phase.
    window.addEventListener('keydown', early, { capture: true });
    setTimeout(() => {
      window.removeEventListener('keydown', early, { capture: true });
    });
  }
}
