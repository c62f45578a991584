/** The commands for templates. A template is a program, so only an admin can add or change one. */
import { z } from 'zod';
import { newRecord, omitUndefined } from '../fields.ts';
import { addFile, NewFile } from '../files/handlers.ts';
import { accept, ById, command, duplicateId, edit, isResult, notFound, refuse } from '../handler.ts';
import { requirePart } from '../parts/handlers.ts';
import { AS_DRAWN, Name, type Part, partFields } from '../parts/schema.ts';
import {
  type ModelDoubt,
  ModelDoubts,
  type TemplateSample,
  TemplateColours,
  TemplateSource,
  TemplateWarnings,
  TemplateZip,
} from '../parts/template-schema.ts';
import type { CommandResult } from '../results.ts';
import { saveSlicing } from '../slicing/attempts.ts';
import { findClaim, OfTask, STALE } from '../slicing/handlers.ts';
import type { Draft } from '../state/draft.ts';
import { byFile, byPart } from '../state/keys.ts';
import { Id } from '../text.ts';
import { sourceOfRecipe } from './recipe.ts';
import { isHarmless, trialsOf } from './trial.ts';

const checkZip = (draft: Draft, zip: string | null | undefined): CommandResult | null =>
  zip && draft.get('files', zip)?.format !== 'zip' ? notFound('files', zip) : null;

/** Stores a template's samples, and deletes the models of those that they replace. */
function saveSamples(draft: Draft, template: Part, samples: readonly TemplateSample[]): CommandResult {
  edit(draft, 'parts', template.id, { samples });
  for (const { fileId } of template.samples)
    if (draft.get('files', fileId) && draft.find('parts', byFile(fileId)).length === 0)
      draft.remove('files', fileId);
  return saveSlicing(draft, template.id, { attempts: [] });
}

export const addTemplate = command(
  {
    permission: 'settings.manage',
    summary: "Add a part that is an OpenSCAD template, and try it. A product's options fill its parameters.",
    route: { creates: true },
  },
  z.object({
    id: Id.optional(),
    name: Name,
    source: TemplateSource,
    zip: TemplateZip.default(null),
    colours: TemplateColours.nullable().default(null),
  }),
  (
    draft,
    { id: requestedId, name, source: template, zip: templateZip, colours: templateColours },
    { at: createdAt },
  ) => {
    if (requestedId !== undefined && draft.isTaken('parts', requestedId))
      return duplicateId('parts', requestedId);
    const refusal = checkZip(draft, templateZip);
    if (refusal) return refusal;
    const id = requestedId ?? draft.newId('parts');
    draft.put(
      'parts',
      newRecord(partFields, { id, name, plates: [], template, templateZip, templateColours, createdAt }),
    );
    return accept(id);
  },
);

export const setTemplate = command(
  {
    permission: 'settings.manage',
    summary:
      "Change a part's template, and try it again. Omitted fields are kept. Order lines that have no model yet use the new template.",
    sets: ['parts.template', 'parts.templateZip', 'parts.templateColours'],
  },
  ById.extend({
    source: TemplateSource.optional(),
    zip: TemplateZip.optional(),
    colours: TemplateColours.nullish(),
  }),
  (draft, { id, source, zip, colours }) => {
    const part = requirePart(draft, id);
    if (isResult(part)) return part;
    if (part.template === null) return refuse({ code: 'noTemplate', params: { name: part.name } });
    const refusal = checkZip(draft, zip);
    if (refusal) return refusal;
    saveSamples(draft, part, []);
    return edit(
      draft,
      'parts',
      part.id,
      omitUndefined({ template: source, templateZip: zip, templateColours: colours }),
    );
  },
);

const Rendered = OfTask.extend({
  file: NewFile,
  doubts: ModelDoubts.optional(),
  warnings: TemplateWarnings.optional(),
});

/** Stores the model that OpenSCAD has made with a trial's text, as a sample of the template. */
export const finishSample = command(
  { permission: null },
  Rendered,
  (draft, { file, doubts = [], warnings = [], ...task }, meta) => {
    const template = findClaim(draft, task)?.part;
    const trials = template?.template ? trialsOf(template, draft.all('products')) : [];
    const tried = trials.find(({ recipe }) => sourceOfRecipe(recipe) === task.source);
    if (template === undefined || tried === undefined) return STALE;
    draft.event = 'unlogged';
    addFile.handle(draft, file, meta);
    const made = { source: task.source, fileId: file.id, doubts, warnings };
    return saveSamples(
      draft,
      template,
      trials.flatMap((trial) => (trial === tried ? made : (trial.sample ?? []))),
    );
  },
);

/**
 * Stores OpenSCAD's result as the model of a line's part. Its first slice waits for a person's approval,
 * unless the product has turned `checkPictures` off and nothing about the model is in doubt.
 */
export const finishRender = command(
  { permission: null },
  Rendered,
  (draft, { file, doubts: found = [], warnings = [], ...task }, meta) => {
    const { id = '', personal, model } = findClaim(draft, task)?.part ?? {};
    const [order] = draft.find('orders', byPart(id));
    if (!personal || model !== null || order === undefined) return STALE;
    const item = order.items.find(({ part }) => part === id);
    const product = draft.get('products', order.lines.find((line) => line.id === item?.line)?.product);
    draft.event = 'unlogged';
    addFile.handle(draft, file, meta);
    saveSlicing(draft, id, { attempts: [] });
    // Since the line was sold, its product may have replaced the original part with a template.
    const templates = [personal.of, ...(product?.parts.map(({ part }) => part) ?? [])].flatMap(
      (part) => draft.get('parts', part) ?? [],
    );
    const doubts = [
      ...found,
      ...warnings
        .filter((warning) => !templates.some((template) => isHarmless(template, warning)))
        .map((detail): ModelDoubt => ({ code: 'warning', detail })),
    ];
    const isInDoubt = doubts.length > 0;
    const reviewed = product?.checkPictures === false && !isInDoubt;
    return edit(draft, 'parts', id, {
      personal: { ...personal, isRendered: true },
      model: { fileId: file.id, meshId: file.id, settings: AS_DRAWN, reviewed, ...(isInDoubt && { doubts }) },
    });
  },
);
