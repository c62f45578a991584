/** Sets up workstations and shops on a private test network. */
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { Host, Switch } from '../../cluster/discovery/testing/namespaces.ts';
import { LanWorkstation } from './lan-workstation.ts';
import { createTempDir } from './fixtures.ts';
import { until } from './until.ts';

export function createNetwork(): Switch {
  const lan = new Switch();
  onTestFinished(() => lan.remove());
  return lan;
}

/** Creates a host with an empty data directory. */
export async function createComputer(lan: Switch, number: number): Promise<LanWorkstation> {
  // Created first so that it is removed last, after the workstation has stopped writing to it.
  const data = join(await createTempDir(), 'data');
  const host = new Host();
  onTestFinished(() => host.remove());
  host.plug(lan, `10.77.0.${number}/24`);
  return new LanWorkstation(host, data);
}

export const createComputers = (lan: Switch, numbers: readonly number[]): Promise<LanWorkstation[]> =>
  Promise.all(numbers.map((number) => createComputer(lan, number)));

export async function bootstrapShop(lan: Switch, shop = 'Northside'): Promise<LanWorkstation> {
  const first = await createComputer(lan, 1);
  await first.start('--create', shop, '--name', 'Office').waitForOutput(new RegExp(shop));
  // It accepts no writes until it has elected itself.
  await until('the node to be ready', () => isActiveMember(first, 1));
  return first;
}

/** Whether the workstation accepts writes in a shop with this many members. */
export const isActiveMember = async (workstation: LanWorkstation, members: number): Promise<boolean> => {
  const membership = await workstation.membership();
  const isWritable = membership !== null && membership.mode !== 'readOnly' && membership.mode !== 'starting';
  return isWritable && membership.unjoined === null && membership.members.length === members;
};

export async function createInvitation(
  inviter: LanWorkstation,
  kind: 'invitation' | 'keyFile',
  uses: number | null = null,
): Promise<string> {
  const result = await inviter.manage({ action: 'invite', label: 'test', kind, uses, hours: 1 });
  if (!result.ok || result.invitation === null) throw new Error(JSON.stringify(result));
  return result.invitation.text;
}
