/** A shop of three real workstations, for the tests of the CLI. */
import { afterAll, beforeAll, expect } from 'vitest';
import { runCli } from '../../cli/testing/run-cli.ts';
import { type ShopProcesses, startShop } from './shop-processes.ts';
import { until } from './until.ts';
import { fetchAsOwner } from './owner.ts';

/** The shop runs from a file's first test to its last. */
export function setupCliShop() {
  let shop: ShopProcesses;
  beforeAll(async () => {
    shop = await startShop();
  });
  afterAll(() => shop.stopAll());
  const addressOf = (number: number) => shop.url(number).slice('http://'.length);

  /** Runs the CLI in-process against a workstation. */
  const cli = (number: number, line: string, ...more: string[]) =>
    runCli(addressOf(number), [...line.split(' '), ...more]);

  /** The exit code and the parsed --json output. */
  async function json(number: number, line: string): Promise<readonly [number | null, unknown]> {
    const { code, stdout, stderr } = await cli(number, line, '--json');
    expect(stderr).toBe('');
    return [code, JSON.parse(stdout)];
  }

  /** Counts the printers with this ID, using a linearizable read. */
  async function countPrinters(number: number, id: string): Promise<number> {
    const rows = await until(`the printers of workstation ${number}`, async () => {
      const answer = await fetchAsOwner(`${shop.url(number)}/api/v1/printers`);
      return answer.ok && ((await answer.json()) as { id: string }[]);
    });
    return rows.filter((printer) => printer.id === id).length;
  }

  return { shop: () => shop, addressOf, cli, json, countPrinters };
}
