/** Where a file was dropped, which decides what becomes of it. */
import { isPrintableName } from '#shared/contract/library.ts';
import type { Attach } from '#shared/contract/uploads.ts';
import type { FillTarget } from '../../personalised/fill-target.ts';

/**
 * `queue` adds a file to the library and also creates a job for each of its plates. So does a printer, for itself.
 * `draft` adds it to the library for the form with that draft id, which takes it from the list of uploads. With
 * `attaches`, that form also takes attachments.
 * `part` adds it to the library as a plate of that part, or as its model.
 * `addTo` adds it to the library, and then to the form of that order. An attachment goes straight to the order.
 * `customer` is like `queue`, but also orders one of each model in that name.
 * `line` makes it the file of that order line.
 */
export type UploadTarget =
  | 'library'
  | 'queue'
  | FillTarget
  | Readonly<
      | { printer: string }
      | { draft: string; attaches?: boolean }
      | { part: string }
      | { addTo: string }
      | { customer: string }
    >;

export const printerOf = (target: UploadTarget) =>
  typeof target === 'object' && 'printer' in target ? target.printer : undefined;

export const draftOf = (target: UploadTarget) =>
  typeof target === 'object' && 'draft' in target ? target.draft : undefined;

export const lineOf = (target: UploadTarget) =>
  typeof target === 'object' && 'line' in target ? target : undefined;

export const addToOf = (target: UploadTarget) =>
  typeof target === 'object' && 'addTo' in target ? target.addTo : undefined;

export const isModelOrZip = ({ name }: File) => /\.(?:stl|obj|ste?p|zip)$|(?<!\.gcode)\.3mf$/i.test(name);

export const takesAttachments = (target: UploadTarget) =>
  typeof target === 'object' && ('addTo' in target || ('draft' in target && target.attaches === true));

export const isQueue = (target: UploadTarget) =>
  target === 'queue' || (printerOf(target) ?? customerOf(target)) !== undefined;

/** Drawings and notes are kept if they are dropped on an order, or along with models, which become one. */
export function attachOf(file: File, target: UploadTarget, dropped: readonly File[]): Attach | undefined {
  if (!takesAttachments(target) && !(isQueue(target) && dropped.some(isModelOrZip))) return undefined;
  if (/\.zip$/i.test(file.name)) return 'rest';
  return isPrintableName(file.name) ? undefined : 'file';
}

export const partIdOf = (target: UploadTarget) =>
  typeof target === 'object' && 'part' in target ? target.part : undefined;

export const customerOf = (target: UploadTarget) =>
  typeof target === 'object' && 'customer' in target ? target.customer : undefined;
