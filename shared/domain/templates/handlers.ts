/** The commands for templates. A template is a program, so only an admin can add or change one. */
import { z } from 'zod';
import { newRecord } from '../fields.ts';
import { addFile, NewFile } from '../files/handlers.ts';
import { accept, ById, command, duplicateId, edit, isResult, refuse } from '../handler.ts';
import { requirePart } from '../parts/handlers.ts';
import { AS_DRAWN, Name, partFields, TemplateSource } from '../parts/schema.ts';
import { saveSlicing } from '../slicing/attempts.ts';
import { findClaim, OfTask, STALE } from '../slicing/handlers.ts';
import { byPart } from '../state/keys.ts';
import { Id } from '../text.ts';

export const addTemplate = command(
  {
    permission: 'settings.manage',
    summary: "Add a part that is an OpenSCAD template. A product's options fill its parameters.",
    route: { creates: true },
  },
  z.object({ id: Id.optional(), name: Name, source: TemplateSource }),
  (draft, { id: requestedId, name, source: template }, { at: createdAt }) => {
    if (requestedId !== undefined && draft.isTaken('parts', requestedId))
      return duplicateId('parts', requestedId);
    const id = requestedId ?? draft.newId('parts');
    draft.put('parts', newRecord(partFields, { id, name, plates: [], template, createdAt }));
    return accept(id);
  },
);

export const setTemplate = command(
  {
    permission: 'settings.manage',
    summary: "Replace a part's template. The lines that have no model yet use the new one.",
    sets: ['parts.template'],
  },
  ById.extend({ source: TemplateSource }),
  (draft, { id, source: template }) => {
    const part = requirePart(draft, id);
    if (isResult(part)) return part;
    if (part.template === null) return refuse({ code: 'noTemplate', params: { name: part.name } });
    return edit(draft, 'parts', part.id, { template });
  },
);

/** Makes what OpenSCAD has drawn the model of a line's part. Its first slice waits for a person, unless its product says not to. */
export const finishRender = command(
  { permission: null },
  OfTask.extend({ file: NewFile }),
  (draft, { file, ...task }, meta) => {
    const { id = '', personal, model } = findClaim(draft, task)?.part ?? {};
    const [order] = draft.find('orders', byPart(id));
    if (!personal || model !== null || order === undefined) return STALE;
    const item = order.items.find(({ part }) => part === id);
    const product = draft.get('products', order.lines.find((line) => line.id === item?.line)?.product);
    draft.event = 'unlogged';
    addFile.handle(draft, file, meta);
    saveSlicing(draft, id, { attempts: [] });
    const reviewed = product?.checkPictures === false;
    return edit(draft, 'parts', id, {
      personal: { ...personal, isRendered: true },
      model: { fileId: file.id, meshId: file.id, settings: AS_DRAWN, reviewed },
    });
  },
);
