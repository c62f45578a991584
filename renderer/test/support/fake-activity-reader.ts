import type { Activity } from '#shared/domain/model.ts';
import type { ArchiveReader } from '../../store/archive/archive-reader.ts';

/** A reader over a live array of activities, which is ordered oldest first. */
export const fakeActivityReader = (archive: readonly Activity[]): ArchiveReader => ({
  page: (_archive, before, limit = 100) =>
    // Tests read only the activity archive.
    Promise.resolve({
      records: archive
        .slice(0, before ?? archive.length)
        .reverse()
        .slice(0, limit),
      next: null,
      length: archive.length,
    }) as never,
});
