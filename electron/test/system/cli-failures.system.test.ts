/** What the CLI does while real workstations fail. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runCli } from '../../cli/testing/run-cli.ts';
import { setupCliShop } from '../support/cli-shop.ts';
import { until } from '../support/until.ts';

const { shop, addressOf, cli, json, countPrinters } = setupCliShop();

describe('cluster failures', () => {
  async function isOnDiskOf(number: number, id: string): Promise<boolean> {
    const log = join(shop().directory(number), 'records', 'log');
    const files = (await readdir(log)).filter((name) => name.endsWith('.db'));
    const texts = await Promise.all(files.map((name) => readFile(join(log, name), 'utf8')));
    return texts.some((text) => text.includes(id));
  }

  /** Adds a printer through the leader, and kills the leader while only its own disk has the entry. */
  async function killDuringWrite(id: string) {
    for (;;) {
      const leader = await shop().waitForLeader();
      const others = shop().numbers.filter((number) => number !== leader);
      const signalOthers = (signal: NodeJS.Signals) => {
        for (const number of others) shop().signal(number, signal);
      };
      signalOthers('SIGSTOP');
      const result = runCli(
        addressOf(leader),
        `printers add --json --id ${id} --maker a --model b`.split(' '),
      );
      const onDisk = until('the write on the disk of the leader', () => isOnDiskOf(leader, id), 30_000);
      const end = await Promise.race([onDisk, result]);
      if (end === true) await shop().kill(leader);
      signalOthers('SIGCONT');
      if (end === true) return { leader, others, result };
      // On a slow machine the leader can step down before the write arrives. Try again.
      onDisk.catch(() => undefined);
      expect(end.code).toBe(3);
    }
  }

  it('applies a write once if the workstation crashes and restarts', async () => {
    const { leader, result } = await killDuringWrite('Back');
    await shop().start(leader);
    let answer = await result;
    // On a busy machine, the restart can outlast the command's retries. A person then repeats it with its key.
    if (answer.code === 4) {
      const { idempotency_key: key } = JSON.parse(answer.stdout) as { idempotency_key: string };
      await shop().waitForLeader();
      answer = await cli(leader, `printers add --json --id Back --maker a --model b --key ${key}`);
    }
    expect(answer).toMatchObject({ code: 0, stderr: '' });
    expect(JSON.parse(answer.stdout)).toEqual({ success: true, id: 'Back' });
    for (const number of shop().numbers) expect(await countPrinters(number, 'Back')).toBe(1);
  });

  it('reports an unknown outcome and a retry key if the workstation stays down', async () => {
    const { leader, others, result } = await killDuringWrite('Away');
    const { code } = await result;
    expect(code).toBe(4);
    const document = JSON.parse((await result).stdout) as { reason: string; idempotency_key: string };
    expect(document.reason).toBe('unknown');
    await shop().waitForLeader();
    const again = `printers add --id Away --maker a --model b --key ${document.idempotency_key}`;
    expect((await cli(others[0]!, again)).code).toBe(0);
    await shop().start(leader);
    await shop().waitForLeader();
    for (const number of shop().numbers) expect(await countPrinters(number, 'Away')).toBe(1);
  });

  it('applies a forwarded write once if the leader crashes', async () => {
    const leader = await shop().waitForLeader();
    const [other] = shop().numbers.filter((number) => number !== leader);
    shop().signal(leader, 'SIGSTOP');
    const result = runCli(addressOf(other!), 'printers add --id Forwarded --maker a --model b'.split(' '));
    await shop().kill(leader);
    expect(await result).toMatchObject({ code: 0, stdout: 'Added printer Forwarded.\n' });
    await shop().start(leader);
    await shop().waitForLeader();
    for (const number of shop().numbers) expect(await countPrinters(number, 'Forwarded')).toBe(1);
  });

  it('exits with 3 without a majority', async () => {
    await cli(3, 'printers add --id Once --maker a --model b');
    expect(await countPrinters(3, 'Once')).toBe(1);
    await Promise.all([shop().kill(1), shop().kill(2)]);
    await until(
      'the remaining workstation to lose its leader',
      async () => (await cli(3, 'leader')).code === 3,
    );
    expect(await cli(3, 'leader')).toEqual({ code: 3, stdout: '', stderr: 'printraft: No leader found\n' });
    const add = 'printers add --id Nobody --maker a --model b';
    const list = await cli(3, 'printers list');
    expect(list.code).toBe(0);
    expect(list.stdout).toContain('Once');
    expect(list.stderr).toContain('The shop is read-only.');
    for (const line of ['export printers', add, 'jobs start J2']) {
      const { code, stdout, stderr } = await cli(3, line);
      expect({ code, stdout }).toEqual({ code: 3, stdout: '' });
      expect(stderr).toMatch(/^printraft: [^\n]+\n$/);
    }
    expect(await json(3, add)).toMatchObject([3, { success: false, reason: 'unavailable' }]);
    for (const detail of ['printers', 'everything']) {
      expect((await cli(3, `export ${detail}`)).stderr).toMatch(/[^.]\. Use --local to export/);
      expect(await cli(3, `export ${detail} --local`)).toMatchObject({ code: 0, stderr: '' });
    }
    expect((await cli(1, 'export printers')).stderr).not.toContain('--local');
    const status = await cli(3, 'status');
    expect(status.code).toBe(0);
    expect(status.stdout).toContain(
      '1 of 3 workstations online. No leader: read-only, waiting for Workstation 1 or Workstation 2.',
    );
    await Promise.all([shop().start(1), shop().start(2)]);
    await shop().waitForLeader();
    expect(await countPrinters(3, 'Nobody')).toBe(0);
  });
});
