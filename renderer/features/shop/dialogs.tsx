import type { FunctionComponent } from 'react';
import type { Member } from '#shared/contract/health.ts';
import { BY_ID, dialog, NotFoundDialog } from '../../components/define-dialog.tsx';
import { useReplica } from '../../store/replica/replica-store.ts';
import { AddWorkstation } from './members/add-workstation.tsx';
import {
  FindMember,
  LeaveShopDialog,
  RemoveMember,
  RenameMember,
  ReplaceMember,
} from './members/member-dialogs.tsx';

export const SHOP_DIALOGS = {
  'shop.invite': dialog(AddWorkstation, {}),
  'shop.leave': dialog(LeaveShopDialog, {}),
  'member.rename': memberDialog(RenameMember),
  'member.find': memberDialog(FindMember),
  'member.replace': memberDialog(ReplaceMember),
  'member.remove': memberDialog(RemoveMember),
};

/** Declares a dialog about a member workstation. */
function memberDialog(Form: FunctionComponent<Readonly<{ member: Member; members: readonly Member[] }>>) {
  function MemberDialog({ id }: Readonly<{ id: string }>) {
    const members = useReplica(({ health }) => health?.members);
    if (members === undefined) return null;
    const member = members.find((candidate) => candidate.id === id);
    return member ? <Form member={member} members={members} /> : <NotFoundDialog kind="member" id={id} />;
  }
  return dialog(MemberDialog, BY_ID);
}
