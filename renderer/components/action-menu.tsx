import { ChevronRight, Ellipsis } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { type ReactNode, useRef } from 'react';
import { useTranslator } from '../store/preferences/language-store.ts';
import { MenuContent } from './menu-content.tsx';
import type { Requirement } from '#shared/contract/requirements.ts';
import { useAllows } from '../store/access/auth-store.ts';

export type MenuAction = Readonly<{
  label: string;
  /** Tells apart actions with the same label. */
  key?: string;
  icon: ReactNode;
  /** Secondary text beside the label. */
  hint?: string;
  /** Styles the action as destructive. */
  danger?: boolean;
  disabled?: boolean;
  /** Hides the action from roles that may not use it. */
  needs?: Requirement;
  run: () => void;
}>;
/** A submenu. */
type MenuGroup = Pick<MenuAction, 'label' | 'icon' | 'needs'> & Readonly<{ actions: readonly MenuAction[] }>;
export type MenuEntry = MenuAction | MenuGroup;

type ActionMenuProps = Readonly<{
  label: string;
  /** Pass a function to defer expensive work until the menu opens. */
  actions: readonly MenuEntry[] | (() => readonly MenuEntry[]);
  /** Replaces the `…` icon. */
  trigger?: ReactNode;
}>;

/** The `…` menu of a card or row. `label` is its accessible name. */
export function ActionMenu({ label, actions, trigger: triggerContent }: ActionMenuProps) {
  const trigger = useRef<HTMLButtonElement>(null);
  const chosen = useRef<(() => void) | null>(null);
  const { t } = useTranslator();
  const allows = useAllows();
  if (typeof actions !== 'function' && !actions.some(({ needs }) => allows(needs))) return null;
  return (
    <DropdownMenu.Root modal={false}>
      {triggerContent === undefined ? (
        <DropdownMenu.Trigger
          ref={trigger}
          className="button icon quiet"
          aria-label={label}
          title={t('components.more')}
        >
          <Ellipsis size={16} />
        </DropdownMenu.Trigger>
      ) : (
        <DropdownMenu.Trigger ref={trigger} className="button" title={label}>
          {triggerContent}
        </DropdownMenu.Trigger>
      )}
      <MenuContent
        trigger={trigger}
        align="end"
        onClosed={() => {
          chosen.current?.();
          chosen.current = null;
        }}
      >
        <Entries
          actions={actions}
          choose={(run) => {
            chosen.current = run;
          }}
        />
      </MenuContent>
    </DropdownMenu.Root>
  );
}

type Choose = (run: () => void) => void;

function Entries({ actions, choose }: Pick<ActionMenuProps, 'actions'> & Readonly<{ choose: Choose }>) {
  const allows = useAllows();
  const entries = (typeof actions === 'function' ? actions() : actions).filter(({ needs }) => allows(needs));
  return entries.map((entry) =>
    'actions' in entry ? (
      <DropdownMenu.Sub key={entry.label}>
        <DropdownMenu.SubTrigger className="menu-item">
          {entry.icon}
          {entry.label}
          <ChevronRight size={14} className="menu-more" />
        </DropdownMenu.SubTrigger>
        <DropdownMenu.Portal>
          <DropdownMenu.SubContent className="menu" sideOffset={6} collisionPadding={8}>
            {entry.actions.map((action) => (
              <Item key={action.label} action={action} choose={choose} />
            ))}
          </DropdownMenu.SubContent>
        </DropdownMenu.Portal>
      </DropdownMenu.Sub>
    ) : (
      <Item key={entry.key ?? entry.label} action={entry} choose={choose} />
    ),
  );
}

function Item({ action, choose }: Readonly<{ action: MenuAction; choose: Choose }>) {
  const { label, icon, hint, danger, disabled = false, run } = action;
  return (
    <DropdownMenu.Item
      className="menu-item"
      data-danger={danger}
      disabled={disabled}
      textValue={label}
      onSelect={() => choose(run)}
    >
      {icon}
      <span className="wrap">{label}</span>
      {hint !== undefined && <span className="menu-hint">{hint}</span>}
    </DropdownMenu.Item>
  );
}
