import { LogOut, MonitorX, Pencil, Pin, PinOff, Replace as Swap, Search } from 'lucide-react';
import type { Member } from '#shared/contract/health.ts';
import { ActionMenu, type MenuAction } from '../../../components/action-menu.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useMembershipAction } from '../../../store/membership/membership-context.ts';
import { openDialog, showMessage } from '../../../store/ui-store.ts';
import { trackSlowTask } from '../../../store/slow-tasks-store.ts';
import { replacementCandidates } from './member-dialogs.tsx';

type MemberMenuProps = Readonly<{ member: Member; members: readonly Member[] }>;

/** A member workstation's action menu. */
export function MemberMenu({ member, members }: MemberMenuProps) {
  const { t } = useTranslator();
  const { manage } = useMembershipAction();
  const { id, name, self, pinned, leaving, reachable } = member;
  if (leaving) return null;
  const isAlone = replacementCandidates(member, members).length === 0;
  const pin = async () => {
    const result = await trackSlowTask('members', manage({ action: 'pin', id, pinned: !pinned }));
    if (!result.ok) showMessage('page', result.message);
  };
  const actions: readonly MenuAction[] = [
    {
      label: t('shop.workstation.rename'),
      icon: <Pencil size={15} />,
      run: () => openDialog({ form: 'member.rename', id }),
    },
    {
      label: t(pinned ? 'shop.workstation.unpin' : 'shop.workstation.pin'),
      icon: pinned ? <PinOff size={15} /> : <Pin size={15} />,
      run: () => void pin(),
    },
    ...(reachable
      ? []
      : [
          {
            label: t('shop.workstation.find'),
            icon: <Search size={15} />,
            run: () => openDialog({ form: 'member.find', id }),
          },
        ]),
    ...(self || isAlone
      ? []
      : [
          {
            label: t('shop.workstation.replace'),
            icon: <Swap size={15} />,
            run: () => openDialog({ form: 'member.replace', id }),
          },
          {
            label: t('shop.workstation.remove'),
            icon: <MonitorX size={15} />,
            danger: true,
            run: () => openDialog({ form: 'member.remove', id }),
          },
        ]),
    ...(self
      ? [
          {
            label: t('shop.workstation.leave'),
            icon: <LogOut size={15} />,
            danger: true,
            run: () => openDialog({ form: 'shop.leave' }),
          },
        ]
      : []),
  ];
  return <ActionMenu label={t('shop.workstation.menu', { name })} actions={actions} />;
}
