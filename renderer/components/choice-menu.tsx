import { Check } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { ReactNode } from 'react';

type ChoiceMenuProps<T extends string> = Readonly<{
  label: string;
  /** Tooltip that shows the current value. */
  title: string;
  icon: ReactNode;
  options: readonly Readonly<{ value: T; label: string; icon?: ReactNode; lang?: string }>[];
  value: T;
  choose: (value: T) => void;
}>;

/** An icon button that opens a single-choice menu. */
export function ChoiceMenu<T extends string>(props: ChoiceMenuProps<T>) {
  const { label, title, icon, options, value, choose } = props;
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger className="button icon quiet" aria-label={label} title={title}>
        {icon}
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className="menu" align="end" sideOffset={4} collisionPadding={8}>
          <DropdownMenu.RadioGroup value={value}>
            {options.map((option) => (
              <DropdownMenu.RadioItem
                key={option.value}
                value={option.value}
                lang={option.lang}
                className="menu-item"
                onSelect={() => choose(option.value)}
              >
                {option.icon}
                {option.label}
                <DropdownMenu.ItemIndicator className="menu-check">
                  <Check size={14} />
                </DropdownMenu.ItemIndicator>
              </DropdownMenu.RadioItem>
            ))}
          </DropdownMenu.RadioGroup>
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}
