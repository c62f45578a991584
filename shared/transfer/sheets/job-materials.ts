/**
 * The Materials column of the jobs sheet: `tool | grams | material | colour | required | spool` for each
 * material, as in `0 | 80 | PLA | Red | no; 1 | 20 | PETG`. It is empty if the other columns say it all.
 */
import { fitsShorthand } from '../../domain/jobs/materials.ts';
import type { JobMaterial } from '../../domain/model.ts';
import { amount, type Codec, joinParts, list, splitParts, yesNo } from './codecs.ts';

const whole = amount('whole');
const grams = amount('mg');

const materialCodec: Codec<JobMaterial> = {
  write: ({ tool, weightMg, material, colour, colourRequired, spool }) => {
    const required = colour === null ? '' : yesNo.write(colourRequired);
    return joinParts([whole.write(tool), grams.write(weightMg), material, colour, required, spool]);
  },
  read: (cell, format) => {
    const [toolText = '', gramsText = '', material = '', colour = '', requiredText = '', spool = ''] =
      splitParts(cell);
    const tool = whole.read(toolText, format);
    if (!tool.ok) return tool;
    const weight = grams.read(gramsText, format);
    if (!weight.ok) return weight;
    const required = yesNo.read(requiredText, format);
    if (!required.ok) return required;
    const value = {
      tool: tool.value ?? 0,
      material: material || null,
      colour: colour || null,
      colourRequired: colour !== '' && required.value !== false,
      weightMg: weight.value ?? 0,
      spool: spool || null,
    };
    return { ok: true, value };
  },
};

const listCodec = list(materialCodec);

export const materialsCodec: Codec<readonly JobMaterial[]> = {
  write: (materials) => (fitsShorthand(materials) ? '' : listCodec.write(materials)),
  read: listCodec.read,
};
