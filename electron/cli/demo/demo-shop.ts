/** The demo's folder: a cluster file, the data directories, the seeding progress and the printers' addresses. */
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type ClusterFile, readClusterFile } from '../../node/config/cluster-file.ts';
import { writeShopFile } from '../../node/data-dir/shop-file.ts';
import type { DemoOptions } from './demo-options.ts';
import { provisionShop } from './provision.ts';
import { pathExists, writeAtomically } from '../../platform/files.ts';
import { LockedError } from '../../cluster/storage/errors.ts';
import { lockDirectory } from '../../cluster/storage/lock.ts';

const NAMES = ['Office', 'Workshop', 'Laser-PC'];
export const NUMBERS = [1, 2, 3] as const;

/** A fatal demo error. The message is shown to the user. */
export class DemoError extends Error {
  override readonly name = 'DemoError';
}

export class DemoShop {
  readonly clusterFile: string;
  readonly #root: string;
  /** Holds the number of sample commands applied. Deleted when seeding completes. */
  readonly #progressFile: string;

  constructor(root: string) {
    this.#root = root;
    this.clusterFile = join(root, 'cluster.json');
    this.#progressFile = join(root, 'filling');
  }

  directory(number: number): string {
    return join(this.#root, String(number));
  }

  idOf(number: number): string {
    return `workstation-${number}`;
  }

  get exists(): boolean {
    return existsSync(this.clusterFile);
  }

  /** Rejects with ClusterFileError. */
  read(): Promise<ClusterFile> {
    return readClusterFile(this.clusterFile);
  }

  /**
   * Provisions the data directories and the cluster file. The file is written last, so it marks a
   * complete shop.
   */
  async create({ ports, workstations, empty }: DemoOptions): Promise<void> {
    const host = '127.0.0.1';
    const members = NAMES.slice(0, workstations).map((name, n) => ({
      id: this.idOf(n + 1),
      name,
      peerAddress: { host, port: ports.peer + n },
      http: { host, port: ports.http + n },
    }));
    await provisionShop({
      shop: 'Demo shop',
      members,
      directoryOf: (id) => this.directory(members.findIndex((member) => member.id === id) + 1),
      clusterFile: this.clusterFile,
      before: async (bootstrap) => {
        for (const number of NUMBERS.slice(0, workstations)) {
          const membership = { node: this.idOf(number), bootstrap, joined: null, started: false };
          await writeShopFile(this.directory(number), membership);
        }
        if (!empty) await this.saveSeedProgress(0);
      },
    });
  }

  async wipe(): Promise<void> {
    await rm(this.#root, { recursive: true, force: true });
  }

  /** Returns null if the workstation is stopped. `pid` is null while it starts. */
  async runningProcess(number: number): Promise<{ pid: number | null } | null> {
    if (!existsSync(this.directory(number))) return null;
    try {
      await (await lockDirectory(this.directory(number))).release();
      return null;
    } catch (cause) {
      if (!(cause instanceof LockedError)) throw cause;
      const pid = Number(
        await readFile(join(this.directory(number), 'printraft.pid'), 'utf8').catch(() => ''),
      );
      return { pid: pid > 0 ? pid : null };
    }
  }

  async isRunning(): Promise<boolean> {
    const processes = await Promise.all(NUMBERS.map((number) => this.runningProcess(number)));
    return processes.some((process) => process !== null);
  }

  /** Rejects with DemoError if the workstation is running. */
  async assertStopped(number: number): Promise<void> {
    const running = await this.runningProcess(number);
    if (running === null) return;
    const process = running.pid === null ? '' : ` (process ${running.pid})`;
    throw new DemoError(
      `Workstation ${number} is still running${process}. Stop it first, or use --only N to restart a stopped workstation.`,
    );
  }

  /** Returns the simulated printers' addresses from the last start, or null if the shop has none. */
  async printerAddresses(): Promise<string[] | null> {
    const text = await readFile(join(this.#root, 'printers'), 'utf8').catch(() => null);
    return text?.trim().split('\n') ?? null;
  }

  savePrinterAddresses(urls: readonly string[]): Promise<void> {
    return writeAtomically(join(this.#root, 'printers'), `${urls.join('\n')}\n`);
  }

  /** Returns where the last start took actions for its printers, or null if it had none. */
  actionsAddress(): Promise<string | null> {
    return readFile(join(this.#root, 'actions'), 'utf8').catch(() => null);
  }

  saveActionsAddress(url: string): Promise<void> {
    return writeAtomically(join(this.#root, 'actions'), url);
  }

  /**
   * Rejects with DemoError if the workstation's data is missing, since it must not restart empty under its
   * old ID.
   */
  async assertPresent(number: number): Promise<void> {
    if (await pathExists(join(this.directory(number), 'shop.json'))) return;
    throw new DemoError(
      `The data for workstation ${number} is missing from ${this.directory(number)}. Use --fresh to create a new demo shop.`,
    );
  }

  /** Returns the number of sample commands applied, or null if no seeding is pending. */
  async seedProgress(): Promise<number | null> {
    const text = await readFile(this.#progressFile, 'utf8').catch(() => null);
    return text === null ? null : Number.parseInt(text, 10) || 0;
  }

  saveSeedProgress(count: number): Promise<void> {
    return writeAtomically(this.#progressFile, `${count}\n`);
  }

  async finishSeeding(): Promise<void> {
    await rm(this.#progressFile, { force: true });
  }
}
