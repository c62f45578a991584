import type { ExportName } from '../../shared/contract/files.ts';
import type { LiveState } from '../../shared/domain/model.ts';
import { type ExportedFile, exportFile } from '../../shared/transfer/export-file.ts';

/**
 * Exports from a read snapshot taken when the first part is read, so the file is consistent however long it
 * takes.
 */
export function exportNow(what: ExportName | 'activity', shop: LiveState): ExportedFile {
  function* parts(): Generator<string, void> {
    const still = shop.still();
    try {
      yield* exportFile(what, still).parts;
    } finally {
      still.end();
    }
  }
  return { ...exportFile(what, shop), parts: parts() };
}
