/** Up to format 12, a part could change its scale, and a plate that a person had sliced then noted its own. */
import { z } from 'zod';
import { isSamePlate, PartModel, PartPlate, scaleOf } from '../domain/parts/schema.ts';

const ScaledPlate = PartPlate.unwrap().extend({ scalePercent: z.number().optional() });
const ScaledPart = z.looseObject({ plates: z.array(ScaledPlate), model: PartModel.nullable().default(null) });

/** A part's plates by their scale. A replaced one goes with its revision. Undefined for anything that is not a part. */
export function platesByScale(given: unknown) {
  const { data: part } = ScaledPart.safeParse(given);
  if (part === undefined) return undefined;
  const own = scaleOf(part);
  const byScale = new Map<number, PartPlate[]>([[own, []]]);
  for (const { scalePercent: _, ...plate } of part.plates) {
    let latest = part.plates.find((one) => isSamePlate(one, plate));
    for (let steps = 0; latest?.replacedBy && steps < part.plates.length; steps += 1)
      latest = part.plates.find(isSamePlate.bind(null, latest.replacedBy));
    const scale = (part.model && latest?.scalePercent) ?? own;
    byScale.set(scale, [...(byScale.get(scale) ?? []), plate]);
  }
  return { own, byScale };
}

/** Leaves out the plates of another scale. They become parts of their own when their files are added. */
export function withOwnScale(given: unknown): unknown {
  const found = platesByScale(given);
  return found ? { ...(given as object), plates: found.byScale.get(found.own) } : given;
}
