/** How each model lays out its trays and nozzles, and reports them. The shapes follow captures of these models. */
import { sumBy } from '#shared/lib/arrays.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import type { SimulatedPrinter, Spool } from '../../../simulator/printer.ts';

const AMS_LITE_OF_A2L = 16;
const AMS_HT = 128;
const LEFT_HOLDER = 254;
const MAIN_HOLDER = 255;
const NONE = 255;

/** The models whose hotends each have a tray and an external input. */
const FED_RACKS: Partial<
  Record<string, Readonly<{ unit: number; kind: number; count: number; firstId: number }>>
> = {
  H3C: { unit: 32, kind: 6, count: 9, firstId: 28 },
  P3C: { unit: 33, kind: 7, count: 7, firstId: 37 },
};
/** The diameter of the hotend at each position of an H2C's rack. The one from position 20 is mounted. */
const H2C_RACK = new Map([
  [16, 0.2],
  [17, 0.4],
  [18, 0.6],
  [19, 0.4],
]);
const MOUNTED_FROM = 20;
const FIXED_HOTEND = 1;

/** `bit` is its place in `tray_exist_bits`, and `flatId` its number in `ams_mapping`. A holder has neither. */
type Bay = Readonly<{ unit: number; index: number; extruder: number; bit?: number; flatId?: number }>;

const four = (unit: number, firstBit: number, firstId: number, extruder = 0): Bay[] =>
  [0, 1, 2, 3].map((index) => ({ unit, index, extruder, bit: firstBit + index, flatId: firstId + index }));

const hex = (bits: readonly number[]) => sumBy(bits, (bit) => 2 ** bit).toString(16);

/** What a tray has when nobody has said more about its filament. Other clients rely on each of these fields. */
const UNDESCRIBED = {
  tag_uid: '0'.repeat(16),
  tray_id_name: '',
  tray_sub_brands: '',
  tray_weight: '0',
  tray_diameter: '0.00',
  tray_temp: '0',
  tray_time: '0',
  bed_temp_type: '0',
  bed_temp: '0',
  nozzle_temp_max: '0',
  nozzle_temp_min: '0',
  xcam_info: '0'.repeat(24),
};

const describeSpool = (spool: Spool | null | undefined, isOld: boolean) => ({
  ...UNDESCRIBED,
  ...(isOld && { k: 0.02, n: 1 }),
  tray_type: spool?.material ?? '',
  tray_color: spool ? `${spool.colourHex.slice(1).toUpperCase()}FF` : '00000000',
  tray_info_idx: spool?.profileId ?? '',
  tray_uuid: spool?.tag ?? '0'.repeat(32),
});

export class Hardware {
  readonly #printer: SimulatedPrinter;
  readonly #model: string;
  /** An emptied AMS HT goes on describing its last spool. */
  #lastInHt: Spool | null = null;

  constructor(printer: SimulatedPrinter, model: string) {
    this.#printer = printer;
    this.#model = model;
  }

  /** An A1 or P1, which says less than the other series. */
  get isOld(): boolean {
    return /^[AP]1/.test(this.#model);
  }

  get #isDual(): boolean {
    return /^(H2D|H2C|X2D)/.test(this.#model);
  }

  /**
   * One for each slot. An H3C or P3C has its own AMS, and then its inputs. A model with two nozzles has an AMS on the left, an AMS HT on the right and two holders. The
   * others have as many AMS as the slots need, and then a holder, which is therefore slot 1 of a printer with one slot.
   */
  #bays(): Bay[] {
    const holder = { unit: MAIN_HOLDER, index: 0, extruder: 0 };
    const rack = FED_RACKS[this.#model];
    if (rack) {
      const hotends = [...Array(rack.count).keys()];
      return [
        ...hotends.map((index) => ({
          unit: rack.unit,
          index,
          extruder: 0,
          bit: rack.firstId + index,
          flatId: rack.firstId + index,
        })),
        ...hotends.map((index) => ({ ...holder, unit: MAIN_HOLDER - index })),
      ];
    }
    if (this.#isDual) {
      const ht = { unit: AMS_HT, index: 0, extruder: 0, bit: 16, flatId: AMS_HT };
      return [...four(0, 0, 0, 1), ht, { unit: LEFT_HOLDER, index: 0, extruder: 1 }, holder];
    }
    const count = Math.max(0, Math.ceil((this.#printer.slots.length - 1) / 4));
    const units = Array.from({ length: count }, (_, unit) =>
      this.#model === 'A2L' && unit === count - 1
        ? four(AMS_LITE_OF_A2L, 24, 0)
        : four(unit, unit * 4, unit * 4),
    );
    return [...units.flat(), holder];
  }

  slotExtruders(): number[] {
    return this.#bays().map(({ extruder }) => extruder);
  }

  /** The slot that `ams_filament_setting` names, or 0. A single holder has the tray id 254. */
  slotAt(unit: number, tray: number): number {
    const index = unit === MAIN_HOLDER && !this.#isDual ? tray - LEFT_HOLDER : tray;
    return this.#bays().findIndex((bay) => bay.unit === unit && bay.index === index) + 1;
  }

  /** Returns the slot of each tool, or null if the mapping names a tray that does not exist. */
  toolMap(
    useAms: boolean,
    flat: readonly number[],
    detailed: readonly Readonly<{ ams_id: number; slot_id: number }>[] | undefined,
  ): (number | undefined)[] | null {
    const bays = this.#bays();
    if (!useAms && !this.#isDual && !FED_RACKS[this.#model])
      return Array.from({ length: Math.max(1, flat.length) }, () => bays.length);
    const slots =
      detailed?.map(({ ams_id, slot_id }) =>
        slot_id === NONE
          ? undefined
          : bays.findIndex((bay) => bay.unit === ams_id && bay.index === slot_id) + 1,
      ) ?? flat.map((id) => (id < 0 ? undefined : bays.findIndex(({ flatId }) => flatId === id) + 1));
    return slots.includes(0) ? null : slots;
  }

  /** Whether an H2C has been told a hotend that it has for each of these slots. Otherwise it may print in the air. */
  knowsHotends(slots: readonly (number | undefined)[], hotends: readonly number[] = []): boolean {
    const extruders = slots.map((slot) => this.#bays()[(slot ?? 0) - 1]?.extruder);
    if (this.#model !== 'H2C' || !extruders.includes(0)) return true;
    return extruders.every((extruder, tool) => {
      const id = hotends[tool] ?? -1;
      return extruder === 0
        ? H2C_RACK.has(id) || id === MOUNTED_FROM
        : extruder === undefined || id === FIXED_HOTEND;
    });
  }

  #hotends(ids: readonly number[], diameterOf: (id: number) => number) {
    const rack = FED_RACKS[this.#model];
    const hotend = (id: number, diameter: number) => ({ id, diameter, type: 'HS01' });
    if (rack) {
      const info = [...Array(rack.count).keys()].map((index) => ({
        ...hotend(16 + index, diameterOf(index)),
        addr_id: index,
        snow: this.#printer.described(index + 1)
          ? (rack.unit << 8) | index
          : ((MAIN_HOLDER - index) << 8) | NONE,
      }));
      return { info };
    }
    const info = ids.map((id) => hotend(id, diameterOf(id)));
    if (this.#model !== 'H2C') return { info };
    const parked = Array.from(H2C_RACK, ([id, diameter]) => hotend(id, diameter));
    return { info: [...info, ...parked], src_id: MOUNTED_FROM, tar_id: MOUNTED_FROM };
  }

  /** How the messages name each tool's slot: `mapping` is a status's, and the others are a command's. */
  addresses(slots: readonly (number | undefined)[]) {
    const bays = Array.from(slots, (slot) => this.#bays()[(slot ?? 0) - 1]);
    return {
      mapping: bays.map((bay) => (bay ? (bay.unit << 8) | bay.index : 0xffff)),
      use_ams: bays.some((bay) => bay?.flatId !== undefined),
      ams_mapping: bays.map((bay) => bay?.flatId ?? -1),
      ams_mapping2: bays.map((bay) => ({ ams_id: bay?.unit ?? NONE, slot_id: bay?.index ?? NONE })),
    };
  }

  #dryingMinutes(unit: number): number {
    const { dryingUntil, now } = this.#printer;
    return Math.max(0, Math.ceil(((dryingUntil.get(unit) ?? now) - now) / MINUTE_MS));
  }

  /** The fields of a status that describe filament, nozzles and storage. */
  fields() {
    const { nozzles, feeding, settings, nozzle } = this.#printer;
    const { isOld } = this;
    const bays = this.#bays().map((bay, index) => ({ ...bay, spool: this.#printer.described(index + 1) }));
    const inAms = bays.filter(({ bit }) => bit !== undefined);
    const now = bays[(feeding ?? 0) - 1];
    this.#lastInHt = bays.find(({ unit }) => unit === AMS_HT)?.spool ?? this.#lastInHt;

    const rack = FED_RACKS[this.#model];
    const kindOf = (unit: number) => rack?.kind ?? (unit === AMS_HT ? 4 : unit === AMS_LITE_OF_A2L ? 5 : 3);
    const units = inAms.filter(({ index }) => index === 0);
    const ams = {
      ams: units.map(({ unit, extruder }) => ({
        id: String(unit),
        ...(!isOld && { info: `1${extruder}0${kindOf(unit)}` }),
        humidity: '4',
        ...(!isOld && { humidity_raw: '24', dry_time: this.#dryingMinutes(unit) }),
        tray: inAms
          .filter((bay) => bay.unit === unit)
          .map(({ index, spool }) => {
            const described = unit === AMS_HT ? this.#lastInHt : spool;
            return { id: String(index), ...(described && describeSpool(described, isOld)) };
          }),
      })),
      ams_exist_bits: hex(
        units.map(({ unit }) =>
          rack ? 7 + rack.kind : unit === AMS_HT ? 4 : unit === AMS_LITE_OF_A2L ? 12 : unit,
        ),
      ),
      tray_exist_bits: hex(inAms.flatMap(({ spool, bit }) => (spool ? (bit ?? []) : []))),
      // With two nozzles or a rack, `tray_now` does not say which unit is meant.
      tray_now: String(now === undefined ? NONE : this.#isDual || rack ? now.index : (now.flatId ?? 254)),
      // Whether the AMS reads its tags when it is switched on.
      power_on_flag: false,
    };
    const diameterOf = (id: number) => ((nozzles[id] ?? nozzles[0])?.diameterUm ?? 400) / 1000;
    const common = {
      ams,
      nozzle_diameter: String(diameterOf(0)),
      nozzle_type: 'hardened_steel',
      sdcard: settings.hasStorage,
      home_flag: Number(settings.hasStorage) << 8,
    };
    if (isOld) return { ...common, vt_tray: { id: '254', ...describeSpool(bays.at(-1)?.spool, isOld) } };

    const ids = this.#isDual ? [0, 1] : [0];
    const active = now?.extruder ?? 0;
    return {
      ...common,
      aux: (Number(settings.hasStorage) << 12).toString(16),
      vir_slot: bays
        .slice(inAms.length)
        .map(({ unit, spool }) => ({ id: String(unit), ...describeSpool(spool, isOld) })),
      device: {
        extruder: {
          state: ids.length | (active << 4),
          info: ids.map((id) => ({
            id,
            hnow: id,
            snow: now?.extruder === id ? (now.unit << 8) | now.index : 0xffff,
            temp: id === active ? Math.round(nozzle.actual) | (nozzle.target << 16) : 23,
          })),
        },
        nozzle: this.#hotends(ids, diameterOf),
      },
    };
  }
}
