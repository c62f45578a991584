/** Which printer this is, and whether PrintRaft knows how to start a print on it. */
import type { Machine } from '#shared/domain/machines/schema.ts';
import { BAMBU_MODELS } from '#shared/drivers/bambu.ts';
import type { Message, Print, Unit } from './messages.ts';
import { layoutOf } from './units.ts';

/** Older firmware has no `product_name`. These are project names and the first characters of serial numbers. */
const MODELS = new Map(
  Object.entries({
    C11: 'P1P',
    C12: 'P1S',
    N1: 'A1 mini',
    N2S: 'A1',
    '00M': 'X1 Carbon',
    '00W': 'X1',
    '03W': 'X1E',
    '01S': 'P1P',
    '01P': 'P1S',
    '030': 'A1 mini',
    '039': 'A1',
  }),
);

const X1_BOARDS = new Map([
  ['AP05', 'X1 Carbon'],
  ['AP02', 'X1E'],
]);

export const firmwareOf = (version: Message['info']) => version?.module?.find(({ name }) => name === 'ota');

export function modelOf(serial: string, version: Message['info']): string | null {
  const { product_name, project_name = '' } = firmwareOf(version) ?? {};
  const product = product_name?.replace(/^Bambu Lab /, '').replace('-Carbon', ' Carbon');
  // Behind a proxy, the serial number may be another. An X1 that names nothing is then told by its processor board.
  const board = version?.module?.flatMap(({ hw_ver = '' }) => X1_BOARDS.get(hw_ver) ?? [])[0];
  return (
    product || (MODELS.get(project_name) ?? MODELS.get(serial.slice(0, 3))) || project_name || (board ?? null)
  );
}

/** Each new model and each new AMS has so far needed its own start command. */
export function unknownPartOf(model: string | null, { ams }: Print): Pick<Machine, 'unknownPart'> {
  if (model === null || !BAMBU_MODELS.includes(model)) return { unknownPart: 'model' };
  return ams?.ams?.some((unit: Unit) => !unit.unplugged && layoutOf(unit) === null)
    ? { unknownPart: 'changer' }
    : {};
}
