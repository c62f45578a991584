import type { ExportTarget } from '#shared/contract/import-export.ts';
import type { LiveState } from '#shared/domain/model.ts';
import { type ExportedFile, exportFile } from '#shared/transfer/export-file.ts';

/**
 * Exports from a read snapshot taken when the first part is read, so the file is consistent however long it
 * takes.
 */
export function exportConsistently(name: ExportTarget | 'activity', shop: LiveState): ExportedFile {
  function* parts(): Generator<string, void> {
    const snapshot = shop.readSnapshot();
    try {
      yield* exportFile(name, snapshot).parts;
    } finally {
      snapshot.end();
    }
  }
  return { ...exportFile(name, shop), parts: parts() };
}
