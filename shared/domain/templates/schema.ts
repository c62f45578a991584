/** Parts from OpenSCAD templates. See docs/development/orders-and-parts.md#personalised-parts. */
import { z } from 'zod';
import { SliceProblem } from '../slicing/schema.ts';

/** Why a line's values cannot go into its template. */
export const ValueProblem = z.strictObject({
  fault: z.enum([
    'changed',
    'unbound',
    'noParameter',
    'empty',
    'withheld',
    'control',
    'tooLong',
    'notNumber',
    'notSwitch',
    'outOfRange',
    'notListed',
  ]),
  option: z.string(),
});
export type ValueProblem = Readonly<z.output<typeof ValueProblem>>;

/** What a personalised part without a file waits for. */
export const FillState = z.discriminatedUnion('code', [
  z.object({ code: z.enum(['byHand', 'rendering', 'noProgram']) }),
  z.object({ code: z.literal('badValue'), problem: ValueProblem }),
  z.object({ code: z.literal('failed'), problem: SliceProblem }),
]);
export type FillState = Readonly<z.output<typeof FillState>>;
