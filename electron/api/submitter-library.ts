/** The library as a submitter uses it. Another person's file gets the same answers as one that does not exist. */
import type { LibraryFile, State } from '#shared/domain/model.ts';
import { fileIdsIn } from '#shared/domain/parts/schema.ts';
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import { type Library, LibraryError } from './library-interface.ts';
import type { Workstation } from './workstation-interface.ts';

/** @param view returns the shop as the submitter sees it */
export function submitterLibrary(
  workstation: Pick<Workstation, 'library' | 'barrier'>,
  view: () => State,
): Library {
  const find = async (id: string): Promise<LibraryFile> => {
    // They may just have sent it to another workstation.
    if (!view().files.has(id)) await workstation.barrier().catch(() => undefined);
    const file = view().files.get(id);
    if (file === undefined) throw new LibraryError('fileNotFound');
    return file;
  };
  return {
    async add(name, source, options) {
      const earlier = [...view().parts.values()].flatMap(fileIdsIn);
      const {
        file: { id },
        zip,
      } = await workstation.library.add(name, source, options);
      return { file: await find(id), created: !earlier.includes(id), ...(zip && { zip }) };
    },
    attach: (name, source, options) => workstation.library.attach(name, source, options),
    async openAttachment(order, id) {
      await workstation.barrier().catch(() => undefined);
      if (liveOrArchived(view(), 'orders', order) === undefined) throw new LibraryError('attachmentNotFound');
      return workstation.library.openAttachment(order, id);
    },
    async openContent(id) {
      const file = await find(id);
      return { ...(await workstation.library.openContent(id)), file };
    },
    async openGeometry(id, placement, author) {
      const file = await find(id);
      return { ...(await workstation.library.openGeometry(id, placement, author)), file };
    },
    async openPlate(placed, slicer, author) {
      for (const { id } of placed) await find(id);
      return workstation.library.openPlate(placed, slicer, author);
    },
    async openThumbnail(id, plateIndex) {
      await find(id);
      return workstation.library.openThumbnail(id, plateIndex);
    },
  };
}
