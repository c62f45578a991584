/**
 * The items about workstations: a read-only shop, a workstation that is down, warnings and requests to join.
 */
import { isOffline, isSerious, unwrapWarning } from '../contract/health-messages.ts';
import type { Health, Member } from '../contract/health.ts';
import { itemBase, type AttentionItem, SHOP } from './item.ts';

export function workstationItems({
  mode,
  members,
  warnings,
  waitingFor,
  membership,
}: Health): AttentionItem[] {
  const items: AttentionItem[] = [];
  // A workstation that is rejoining shows a banner, and needs no item as well.
  if (mode === 'readOnly' && !warnings.some(({ code }) => code === 'rejoining'))
    items.push({ ...itemBase('readOnly', 'trouble', SHOP), action: 'openShop', waitingFor });
  for (const { id, name, leaving, voter, pinned } of mode === 'starting' ? [] : members.filter(isOffline))
    if (!leaving)
      items.push({
        ...itemBase('workstationDown', voter || pinned ? 'trouble' : 'task', {
          type: 'workstation',
          id,
          name,
        }),
        action: 'openShop',
      });
  const self = members.find((member) => member.self);
  for (const reported of warnings) {
    const member = reported.code === 'member' ? reported : self;
    const warning = unwrapWarning(reported);
    const subject = member ? ({ type: 'workstation', id: member.id, name: member.name } as const) : SHOP;
    if (warning.code === 'rejoining') continue;
    if (warning.code === 'channelFailing') {
      const id = `channel/${warning.id}`;
      items.push({ ...itemBase('warning', 'task', SHOP), id, action: 'openSettings', warning });
      continue;
    }
    // If the shop is read-only until a workstation is updated, the `readOnly` item already names that
    // workstation.
    if (waitingFor?.update && (warning.code === 'outdated' || warning.code === 'peerOutdated')) continue;
    if (warning.code === 'peerOutdated') {
      items.push(...members.filter(({ otherVersion }) => otherVersion === 'older').map(outdatedItem));
      continue;
    }
    const key = 'id' in warning ? warning.id : 'name' in warning ? warning.name : '';
    items.push({
      ...itemBase('warning', isSerious(warning) ? 'trouble' : 'task', subject),
      id: ['warning', subject.id, warning.code, key].filter(Boolean).join('/'),
      action: 'openShop',
      warning,
    });
  }
  for (const { id, name } of membership?.requests ?? [])
    items.push({ ...itemBase('joinRequest', 'task', { type: 'workstation', id, name }), action: 'admit' });
  return items;
}

const outdatedItem = ({ id, name }: Member): AttentionItem => ({
  ...itemBase('warning', 'task', { type: 'workstation', id, name }),
  id: `warning/${id}/peerOutdated`,
  action: 'openShop',
  warning: { code: 'peerOutdated', names: [name] },
});
