/** The shop's own trouble. */
import type { Health, HealthWarning } from '../contract/health.ts';
import { about, type AttentionItem, SHOP } from './item.ts';

/** These lose no data and stop no work. */
const MILD: readonly HealthWarning['code'][] = [
  'clockSkew',
  'httpUnavailable',
  'lanUnavailable',
  'outdated',
  'peerOutdated',
  'unreachable',
];

export function workstationItems({
  mode,
  members,
  warnings,
  waitingFor,
  membership,
}: Health): AttentionItem[] {
  const items: AttentionItem[] = [];
  if (mode === 'readOnly')
    items.push({ ...about('readOnly', 'trouble', SHOP), action: 'openShop', waitingFor });
  for (const { id, name, reachable, leaving, voter, pinned } of mode === 'starting' ? [] : members)
    if (!reachable && !leaving)
      items.push({
        ...about('workstationDown', voter || pinned ? 'trouble' : 'task', { type: 'workstation', id, name }),
        action: 'openShop',
      });
  const self = members.find((member) => member.self);
  const subject = self ? ({ type: 'workstation', id: self.id, name: self.name } as const) : SHOP;
  for (const warning of warnings) {
    const key = 'id' in warning ? warning.id : 'name' in warning ? warning.name : '';
    items.push({
      ...about('warning', MILD.includes(warning.code) ? 'task' : 'trouble', subject),
      id: ['warning', subject.id, warning.code, key].filter(Boolean).join('/'),
      action: 'openShop',
      warning,
    });
  }
  for (const { id, name } of membership?.requests ?? [])
    items.push({ ...about('joinRequest', 'task', { type: 'workstation', id, name }), action: 'admit' });
  return items;
}
