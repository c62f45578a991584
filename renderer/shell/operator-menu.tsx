import { Check, UserPlus, UserRound, UserRoundX } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { useRef } from 'react';
import { MenuContent } from '../components/menu-content.tsx';
import { openDialog } from '../store/ui-store.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { pickOperator, useOperators } from '../store/preferences/operator-store.ts';
import { SignOutItem } from '../features/access/user-menu.tsx';

/** Selects the operator that subsequent changes are attributed to. */
export function OperatorMenu() {
  const { t } = useTranslator();
  const { picked, known } = useOperators();
  const trigger = useRef<HTMLButtonElement>(null);
  const wantsName = useRef(false);
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger
        ref={trigger}
        className="operator"
        data-empty={picked === ''}
        // The accessible name must contain the visible text.
        aria-label={picked === '' ? undefined : t('shell.operator.label', { name: picked })}
        title={t('shell.operator.title')}
      >
        <UserRound size={16} />
        <span className="truncate">{picked === '' ? t('shell.operator.ask') : picked}</span>
      </DropdownMenu.Trigger>
      <MenuContent
        trigger={trigger}
        align="start"
        onClosed={() => {
          if (wantsName.current) openDialog({ form: 'operator.add' });
          wantsName.current = false;
        }}
      >
        <DropdownMenu.RadioGroup value={picked}>
          {known.map((name) => (
            <OperatorItem key={name} name={name} icon={<UserRound size={15} />} label={name} />
          ))}
          <OperatorItem name="" icon={<UserRoundX size={15} />} label={t('shell.operator.nobody')} />
        </DropdownMenu.RadioGroup>
        <DropdownMenu.Separator className="menu-line" />
        <DropdownMenu.Item className="menu-item" onSelect={() => (wantsName.current = true)}>
          <UserPlus size={15} />
          {t('shell.operator.another')}
        </DropdownMenu.Item>
        <SignOutItem />
      </MenuContent>
    </DropdownMenu.Root>
  );
}

type OperatorItemProps = Readonly<{ name: string; label: string; icon: React.ReactNode }>;

function OperatorItem({ name, label, icon }: OperatorItemProps) {
  return (
    <DropdownMenu.RadioItem value={name} className="menu-item" onSelect={() => pickOperator(name)}>
      {icon}
      <span className="truncate">{label}</span>
      <DropdownMenu.ItemIndicator className="menu-check">
        <Check size={14} />
      </DropdownMenu.ItemIndicator>
    </DropdownMenu.RadioItem>
  );
}
