/** The QIDI Box. Its modules are closed, so this follows the printers' macros and OrcaSlicer's `QidiPrinterAgent.cpp`. */
import { z } from 'zod';
import type { BusyWith } from '#shared/contract/printer-status.ts';
import { Text, orNull } from '../../fields.ts';
import {
  type FindChanger,
  Flag,
  Integer,
  type ToolMap,
  hexOf,
  onlyNozzle,
  pauseFault,
  trayOf,
} from './changer.ts';

const SLOTS_PER_BOX = 4;
const MAX_BOXES = 4;
/** The spelling is QIDI's. */
const DICTIONARY = 'officiall_filas_list.cfg';
const STEPPER = 'box_stepper slot';

const Values = z.record(z.string(), z.unknown()).catch({});
const Controller = z.object({
  box: Values,
  operation: orNull(z.object({ current: Integer, is_waiting_user: Flag, error: Text })),
});

export const findQidiBox: FindChanger = async (klipper) => {
  const steppers = klipper.objects.filter((object) => object.startsWith(STEPPER));
  if (steppers.length === 0) return null;
  const dictionary = parseDictionary((await klipper.readConfig(DICTIONARY)) ?? '');
  const nozzles = onlyNozzle(klipper);
  return {
    fields: {
      save_variables: ['variables'],
      multi_color_controller: Object.keys(Controller.shape),
      ...Object.fromEntries(steppers.map((object) => [object, ['runout_button']])),
    },
    read(status) {
      const variables = Values.parse(status.save_variables?.variables);
      const { box, operation } = Controller.parse(status.multi_color_controller ?? {});
      const boxes = Math.min(Integer.parse(variables.box_count) ?? 0, MAX_BOXES);
      // The tool macros do nothing while the Box is switched off on the printer's screen.
      if (boxes < 1 || Flag.parse(variables.enable_box) === false) return null;
      const inNozzle = Text.parse(variables.last_load_slot);
      const trays = Array.from({ length: boxes * SLOTS_PER_BOX }, (_, index) => {
        const unit = Math.floor(index / SLOTS_PER_BOX);
        const position = index % SLOTS_PER_BOX;
        const isEmpty = Flag.parse(status[`${STEPPER}${index}`]?.runout_button);
        const loaded = isEmpty === null ? null : !isEmpty;
        // Newer firmware writes a string and a list of colours in place of indexes, but only as slots change.
        const filament = variables[`filament_slot${index}`];
        const colour = variables[`color_slot${index}`];
        const type = box[`box${unit}_filament_info_${position}_filament_type`];
        return trayOf(index, `${unit + 1}${'ABCD'.charAt(position)}`, {
          loaded,
          material:
            typeof filament === 'number' && filament > 0
              ? Text.parse(dictionary.get(`fila${filament}.filament`) ?? String(filament))
              : Text.parse(filament) && (Text.parse(type) ?? Text.parse(filament)),
          colourHex: hexOf(
            typeof colour === 'number'
              ? dictionary.get(`colordict.${colour}`)
              : Text.parse([colour].flat()[0]),
          ),
          nozzles,
          feeding: inNozzle === null ? null : inNozzle === `slot${index}`,
        });
      });
      return {
        trays,
        isBypassed: false,
        busyWith: busyWith(operation),
        fault: operation?.error ? pauseFault(operation.error) : null,
        commands: mapCommands,
        restore: mapCommands,
        slotOf(tool) {
          const index = /^slot(\d+)$/.exec(Text.parse(variables[`value_t${tool}`]) ?? '')?.[1];
          return index === undefined ? null : Number(index) + 1;
        },
      };
    },
  };
};

/** The value is a Python literal, so it needs quotes of its own. */
const mapCommands = (map: ToolMap) =>
  map.map(({ tool, slot }) => `SAVE_VARIABLE VARIABLE=value_t${tool} VALUE="'slot${slot - 1}'"`);

/** `current` is the running step of a load or an unload, or -1. */
function busyWith(operation: z.output<typeof Controller>['operation']): BusyWith | null {
  if (operation?.is_waiting_user) return { kind: 'question', text: '' };
  return (operation?.current ?? -1) >= 0 ? { kind: 'filament', text: '' } : null;
}

/** Reads an INI file's values by `section.key`. */
function parseDictionary(text: string): Map<string, string> {
  const values = new Map<string, string>();
  let section = '';
  for (const line of text.split('\n').map((raw) => raw.trim())) {
    const separator = line.search(/[=:]/);
    if (line.startsWith('[')) section = line.slice(1, line.indexOf(']'));
    else if (separator > 0)
      values.set(`${section}.${line.slice(0, separator).trim()}`, line.slice(separator + 1).trim());
  }
  return values;
}
