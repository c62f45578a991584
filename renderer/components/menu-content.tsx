import { DropdownMenu } from 'radix-ui';
import type { ReactNode, RefObject } from 'react';

type MenuContentProps = Readonly<{
  /** Receives the focus when the menu closes. */
  trigger: RefObject<HTMLButtonElement | null>;
  align: 'start' | 'end';
  /** Runs the selected action, if any. */
  onClosed: () => void;
  children: ReactNode;
}>;

/** The popup of a dropdown menu. */
export function MenuContent({ trigger, align, onClosed, children }: MenuContentProps) {
  return (
    <DropdownMenu.Portal>
      <DropdownMenu.Content
        className="menu"
        align={align}
        sideOffset={4}
        collisionPadding={8}
        onCloseAutoFocus={(event) => {
          // Restore the focus before a dialog opens, so the dialog returns it to the trigger.
          event.preventDefault();
          trigger.current?.focus();
          onClosed();
        }}
      >
        {children}
      </DropdownMenu.Content>
    </DropdownMenu.Portal>
  );
}
