/** Sets up workstations and shops on a private test network. */
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { Host, Switch } from '../discovery/testing/namespaces.ts';
import { LanWorkstation } from './lan-workstation.ts';
import { emptyPlace } from './place.ts';
import { until } from './until.ts';

export function network(): Switch {
  const made = new Switch();
  onTestFinished(() => made.remove());
  return made;
}

/** Creates a host with an empty data directory. */
export async function computer(lan: Switch, number: number): Promise<LanWorkstation> {
  // Created first so that it is removed last, after the workstation has stopped writing to it.
  const data = join(await emptyPlace(), 'data');
  const host = new Host();
  onTestFinished(() => host.remove());
  host.plug(lan, `10.77.0.${number}/24`);
  return new LanWorkstation(host, data);
}

export const computers = (lan: Switch, numbers: readonly number[]): Promise<LanWorkstation[]> =>
  Promise.all(numbers.map((number) => computer(lan, number)));

export async function founded(lan: Switch, shop = 'Northside'): Promise<LanWorkstation> {
  const first = await computer(lan, 1);
  await first.start('--found', shop, '--name', 'Office').said(new RegExp(shop));
  // It accepts no writes until it has elected itself.
  await until('it works', () => belongs(first, 1));
  return first;
}

/** Whether the workstation accepts writes in a shop with this many members. */
export const belongs = async (workstation: LanWorkstation, members: number): Promise<boolean> => {
  const now = await workstation.membership();
  const works = now !== null && now.mode !== 'readingOnly' && now.mode !== 'starting';
  return works && now.lobby === null && now.members.length === members;
};

export async function invitation(
  by: LanWorkstation,
  kind: 'invitation' | 'keyFile',
  uses: number | null = null,
): Promise<string> {
  const answer = await by.manage({ action: 'invite', label: 'test', kind, uses, hours: 1 });
  if (!answer.ok || answer.invitation === null) throw new Error(JSON.stringify(answer));
  return answer.invitation.text;
}
