/** The frames that the simulator takes, each as Creality Print, OrcaSlicer or another proven client sends it. */
import { z } from 'zod';

const One = z.literal(1);
const Flag = z.literal([0, 1]);
const Path = z.string().regex(/^\/.+\.gcode$/);

const Match = z.strictObject({
  id: z.string().regex(/^T[1-4][A-D]$/),
  type: z.string().min(1),
  color: z.string().regex(/^#[\da-f]{6}$/i),
  boxId: z.int().min(1).max(4),
  materialId: z.int().min(0).max(3),
});
export type Match = z.output<typeof Match>;

const Questions = z
  .strictObject({
    ReqPrinterPara: One,
    boxsInfo: One,
    reqHistory: One,
    reqGcodeFile: One,
    reqElapseVideoList: One,
    // The next four get no answer here.
    reqGcodeList: One,
    reqPrintObjects: One,
    reqMaterialBoxsInfo: One,
    reqMaterials: One,
    boxConfig: z.union([One, z.strictObject({})]),
  })
  .partial();
export type Questions = z.output<typeof Questions>;

const Command = z.union([
  z.strictObject({
    opGcodeFile: z.templateLiteral(['printprt:/', z.string()]),
    enableSelfTest: Flag.optional(),
  }),
  z.strictObject({ opGcodeFile: z.templateLiteral(['deleteprt:/', z.string()]) }),
  z.strictObject({ colorMatch: z.strictObject({ path: Path, list: z.array(Match).min(1) }) }),
  z.strictObject({ multiColorPrint: z.strictObject({ gcode: Path, enableSelfTest: Flag }) }),
  z.strictObject({ pause: Flag }),
  z.strictObject({ stop: One }),
  z.strictObject({ lightSw: Flag }),
  z.strictObject({ setFeedratePct: z.int().positive() }),
  z.strictObject({ nozzleTempControl: z.int() }),
  z.strictObject({ boxTempControl: z.int() }),
  z.strictObject({ bedTempControl: z.strictObject({ num: z.literal(0), val: z.int() }) }),
]);
export type Command = z.output<typeof Command>;

export const Request = z.union([
  z.strictObject({ method: z.literal('get'), params: Questions }),
  z.strictObject({ method: z.literal('set'), params: Command }),
  z.strictObject({ ModeCode: z.literal('heart_beat'), msg: z.union([z.string(), z.number()]).optional() }),
]);
