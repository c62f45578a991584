/** Exports of records that the rest of the shop had lost, in `diverged/`. They are never deleted. */
import { createHash } from 'node:crypto';
import { join, resolve } from 'node:path';
import type { Divergence, RosterAnswer, RosterCommand } from '../../cluster/membership/roster/types.ts';
import { discardFile, listDirectory, writeAtomically } from '../../platform/files.ts';
import { filesDir, withStorageErrors } from './access.ts';
import { exportLibrary, exportRecords } from './export-records.ts';

/** An empty file with this suffix marks an export that the shop has not been told about. */
const UNREPORTED = '.unreported';

const exportsDir = (directory: string): string => resolve(directory, 'diverged');

/** Durably exports a stopped member's records. Rejects with StorageError or StateError. */
export async function exportDivergedRecords(directory: string): Promise<void> {
  const file = join(exportsDir(directory), `records-${new Date().toISOString().replace(/[:.]/g, '-')}.json`);
  await exportRecords(directory, file);
  await withStorageErrors(directory, () => writeAtomically(file + UNREPORTED, ''));
  // Best effort: failing would stop the workstation from resyncing.
  await exportLibrary(directory, filesDir(exportsDir(directory))).catch(() => undefined);
}

/** Adds this workstation's exports to the roster, where they raise a warning on every workstation. */
export class DivergenceReporter {
  #files: readonly string[];
  #isReporting = false;

  private constructor(files: readonly string[]) {
    this.#files = files;
  }

  /** Rejects with StorageError. */
  static async open(directory: string): Promise<DivergenceReporter> {
    const folder = exportsDir(directory);
    const names = await withStorageErrors(directory, () => listDirectory(folder));
    const markers = names.filter((name) => name.endsWith(UNREPORTED));
    return new DivergenceReporter(markers.map((name) => join(folder, name.slice(0, -UNREPORTED.length))));
  }

  /** @param name this workstation's name */
  unreported(name: string): readonly Divergence[] {
    return this.#files.map((file) => ({
      id: createHash('sha256')
        .update(name + file)
        .digest('hex')
        .slice(0, 8),
      name,
      file,
    }));
  }

  /** Call periodically. Never rejects. */
  async report(name: string, submit: (command: RosterCommand) => Promise<RosterAnswer>): Promise<void> {
    const [divergence] = this.unreported(name);
    if (divergence === undefined || this.#isReporting) return;
    this.#isReporting = true;
    try {
      await submit({ type: 'roster.reportDivergence', divergence });
      this.#files = this.#files.slice(1);
      await discardFile(divergence.file + UNREPORTED);
    } catch {
      // No majority. The next call retries.
    } finally {
      this.#isReporting = false;
    }
  }
}
