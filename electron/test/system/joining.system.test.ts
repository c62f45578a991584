/** Tests each way of joining a shop, on a virtual network. */
import { writeFile } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { canCreateNetworks } from '../../cluster/discovery/testing/namespaces.ts';
import {
  isActiveMember,
  createComputer,
  createComputers,
  bootstrapShop,
  createInvitation,
  createNetwork,
} from '../support/lan-setup.ts';
import type { LanWorkstation } from '../support/lan-workstation.ts';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';

/** Time for several workstations to join on one busy machine. */
const JOIN_TIMEOUT_MS = 90_000;

const joinState = async (workstation: LanWorkstation) => (await workstation.membership())?.unjoined?.joining;

describe.runIf(canCreateNetworks)('a new workstation', () => {
  it('lists discovered shops, but joins only once the six-digit code is confirmed and a member approves', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const joiner = await createComputer(lan, 2);
    await joiner.start().waitForOutput(/no shop yet/);
    await until('the shop to be discovered', async () => {
      const shops = (await joiner.membership())?.unjoined?.shops ?? [];
      return shops.some(
        ({ shop, workstations }) => shop === 'Northside' && workstations[0]?.name === 'Office',
      );
    });
    expect(await joinState(joiner)).toEqual({ phase: 'idle' });
    expect(existsSync(join(joiner.data, 'shop.json'))).toBe(false);

    const [shop] = (await joiner.membership())?.unjoined?.shops ?? [];
    const startedAt = performance.now();
    await joiner.manage({ action: 'join', name: 'CNC-PC', clusterId: shop?.clusterId ?? '' });
    await until('the confirmation code', async () => (await joinState(joiner))?.phase === 'compare');
    const shown = await joinState(joiner);
    const request = await until(
      'the request',
      async () => (await first.membership())?.membership?.requests[0],
    );
    expect(request).toMatchObject({ name: 'CNC-PC', digits: shown?.phase === 'compare' ? shown.digits : '' });
    expect(request.digits).toMatch(/^\d{6}$/);
    await first.manage({ action: 'approve', id: request.id });
    expect((await joiner.membership())?.unjoined).not.toBeNull();
    await joiner.manage({ action: 'confirm' });
    await until(
      'the join to complete',
      async () => (await isActiveMember(first, 2)) && isActiveMember(joiner, 2),
    );
    console.info(`joined by digits ${Math.round(performance.now() - startedAt)} ms after the first click`);
  });

  it('joins with an invitation up to its usage limit, and reports an invalid one', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const [second, third] = (await createComputers(lan, [2, 3])) as [LanWorkstation, LanWorkstation];
    const text = await createInvitation(first, 'invitation', 1);
    const startedAt = performance.now();
    second.start('--join', text, '--name', 'CNC-PC');
    await until(
      'the join to complete',
      async () => (await isActiveMember(first, 2)) && isActiveMember(second, 2),
    );
    console.info(`joined by invitation ${Math.round(performance.now() - startedAt)} ms after the start`);
    third.start('--join', text);
    await until('a refusal', async () => (await joinState(third))?.phase === 'failed');
    expect(await joinState(third)).toEqual({
      phase: 'failed',
      message: 'The invitation has reached its usage limit; ask for a new one.',
      reason: { code: 'joinRefused', params: { refusal: { code: 'usedUp' } } },
    });
    await third.manage({ action: 'joinWith', name: 'Third', invitation: text.slice(0, -7) });
    await until('another refusal', async () =>
      JSON.stringify(await joinState(third)).includes('invitation is incomplete'),
    );
  });
});

describe.runIf(canCreateNetworks)('five workstations with a key file', () => {
  it('join the shop unattended', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const joiner = await createComputers(lan, [2, 3, 4, 5, 6]);
    const key = join(await createTempDir(), 'shop.key');
    await writeFile(key, await createInvitation(first, 'keyFile'), { mode: 0o600 });
    const startedAt = performance.now();
    for (const workstation of joiner) workstation.start('--key', key);
    const all = [first, ...joiner];
    await until(
      'six members everywhere',
      async () => {
        const joined = await Promise.all(all.map((workstation) => isActiveMember(workstation, 6)));
        return joined.every((hasJoined) => hasJoined);
      },
      JOIN_TIMEOUT_MS,
    );
    console.info(`six are members ${Math.round(performance.now() - startedAt)} ms after five were started`);
    const shops = await Promise.all(all.map(async (workstation) => (await workstation.membership())?.shop));
    expect(new Set(shops)).toEqual(new Set(['Northside']));
  });

  it('wait while the shop is offline and join when it returns', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const text = await createInvitation(first, 'keyFile');
    await first.stop();
    const key = join(await createTempDir(), 'shop.key');
    await writeFile(key, text, { mode: 0o600 });
    const joiner = await createComputers(lan, [2, 3]);
    for (const workstation of joiner) workstation.start('--key', key);
    for (const workstation of joiner) {
      await expect
        .poll(() => joinState(workstation), { timeout: JOIN_TIMEOUT_MS })
        .toEqual({
          phase: 'connecting',
          message: expect.stringMatching(
            /"Northside" to respond\. At least one must be on\..* firewall/,
          ) as unknown,
          reason: { code: 'waitingForResponse', params: { shop: 'Northside' } },
        });
      expect(existsSync(join(workstation.data, 'shop.json'))).toBe(false);
    }
    first.start();
    await until(
      'three members',
      async () => {
        const joined = await Promise.all(
          [first, ...joiner].map((workstation) => isActiveMember(workstation, 3)),
        );
        return joined.every((hasJoined) => hasJoined);
      },
      JOIN_TIMEOUT_MS,
    );
  });
});

describe.runIf(canCreateNetworks)('two shops on one network', () => {
  it('a key file joins only its own shop', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const other = await createComputer(lan, 2);
    await other.start('--create', 'Southside').waitForOutput(/Southside/);
    await until('the node to be ready', () => isActiveMember(other, 1));
    const key = join(await createTempDir(), 'shop.key');
    await writeFile(key, await createInvitation(first, 'keyFile'), { mode: 0o600 });
    await first.stop('SIGKILL');
    const joiner = await createComputer(lan, 3);
    joiner.start('--key', key);
    await until('the other shop to be discovered', async () => {
      return (await joiner.membership())?.unjoined?.shops.some(({ shop }) => shop === 'Southside') ?? false;
    });
    expect(await joinState(joiner)).toMatchObject({ phase: 'connecting' });
    expect(await isActiveMember(other, 1)).toBe(true);
    first.start();
    await until('its own shop', async () => isActiveMember(joiner, 2), JOIN_TIMEOUT_MS);
    expect(await isActiveMember(other, 1)).toBe(true);
  });
});

describe.runIf(canCreateNetworks)('a removed workstation', () => {
  it('is notified, archives its data and can join again', async () => {
    const lan = createNetwork();
    const first = await bootstrapShop(lan);
    const second = await createComputer(lan, 2);
    second.start('--join', await createInvitation(first, 'invitation', 5), '--name', 'CNC-PC');
    await until(
      'the join to complete',
      async () => (await isActiveMember(first, 2)) && isActiveMember(second, 2),
    );
    const row = (await first.membership())?.members.find(({ name }) => name === 'CNC-PC');
    expect(await first.manage({ action: 'remove', id: row?.id ?? '' })).toMatchObject({ ok: true });
    await until('it knows', async () => (await second.membership())?.unjoined?.former?.shop === 'Northside');
    await until('the removal', () => isActiveMember(first, 1));
    const again = await createInvitation(first, 'invitation', 1);
    expect(await second.manage({ action: 'joinWith', name: 'CNC-PC', invitation: again })).toMatchObject({
      ok: false,
      code: 'hasPreviousData',
    });
    await second.manage({ action: 'startOver' });
    await second.manage({ action: 'joinWith', name: 'CNC-PC', invitation: again });
    await until(
      'the join to complete',
      async () => (await isActiveMember(first, 2)) && isActiveMember(second, 2),
    );
  });
});
