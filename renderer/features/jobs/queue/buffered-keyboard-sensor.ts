import { KeyboardSensor, type KeyboardSensorProps } from '@dnd-kit/core';

/**
 * dnd-kit's keyboard sensor only starts listening on the next tick, so it misses fast key presses. This
 * subclass captures them and replays them in order.
 */
export class BufferedKeyboardSensor extends KeyboardSensor {
  constructor(props: KeyboardSensorProps) {
    super(props);
    const deferKey = (event: KeyboardEvent) => {
      event.preventDefault();
      event.stopImmediatePropagation();
      setTimeout(() => event.target?.dispatchEvent(new KeyboardEvent(event.type, event)));
    };
    // The key that started the drag is already past the capture phase.
    window.addEventListener('keydown', deferKey, { capture: true });
    setTimeout(() => {
      window.removeEventListener('keydown', deferKey, { capture: true });
    });
  }
}
