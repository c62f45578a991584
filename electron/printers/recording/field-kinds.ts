/** Tells from a field's name what it holds. A field that no rule knows is `text`, of which only known words stay. */
import { partsOf } from './vocabulary.ts';

export type FieldKind =
  /** The kinds that are removed, with everything inside. */
  | 'secret'
  | 'picture'
  /** The kinds that are replaced by a placeholder. */
  | 'id'
  | 'host'
  | 'name'
  /** A name, path or URL, in which a known word such as `usb` or `lane1` may stay. */
  | 'path'
  /** Only known makers and models stay, because a person may have typed it. */
  | 'model'
  /** A state or code of unknown origin, and the name of a setting. Only known words stay. */
  | 'word'
  | 'setting'
  /** Kept if it has the expected shape: one word, hexadecimal digits, or a field's name. */
  | 'code'
  | 'hex'
  | 'field'
  | 'text';

/** Matches the last words of `parent.field`, in singular or plural. */
const ending = (words: string) => new RegExp(`[._](${words.trim().split(/\s+/).join('|')})(e?s)?(_\\d+)?$`);

/** The first match applies. */
const RULES: readonly (readonly [FieldKind, RegExp])[] = [
  ['secret', /\..*(passw|passphrase|passcode|secret|token|cookie|credential|api_?key|nonce|authoriz)/],
  ['secret', /\.pin$/],
  [
    'secret',
    ending(`key pass pwd psk auth session session_?id sid salt signature sign cert certificate jwt otp ttcode
      (access|pin|check|auth|pair|pairing|bind|verify|security|device|user|lan|activation|recovery|register)_?code`),
  ],
  ['picture', ending('thumbnail thumb image img picture photo snapshot preview icon polygon')],
  ['model', /^vendor\.name$|\.(product|vendor|brand)_name$|^attributes\.machine_name$/],
  ['text', /^(filament|color_map)\.name$|\.(material|firmware)_name$/],
  ['text', ending('(tray|filament|material|machine|printer)_type')],
  ['code', /^modules?\.(project_)?name$/],
  ['code', /\.(sequence_id|fila(ment)?_id|setting_id|tray_info_idx|tray_id_name|fail_reason)$/],
  [
    'id',
    ending(`identity serial serial_?(number|no|num) sn uid uuid guid rfid mac mac_address bssid imei fingerprint hash md_5 filemd_5 sha
      checksum etag lat latitude lon lng longitude phone
      (task|subtask|project|design|model|profile|user|dev|device|machine|instance|chat|client|cloud|tag|card|board|mainboard)_?id`),
  ],
  ['host', ending('ip ip_?v ip_?addr addr address host host_?name domain gateway gw dns broker')],
  // Only at the top of an answer, or as a header, is `server` a version.
  ['host', /.\.(\w+_)?server$/],
  [
    'name',
    ending(`file file_?name display user user_?name login owner author email ssid essid wifi object customer
      (?<!filament_|color_|colour_|client_)(?<=_)name nickname`),
  ],
  ['name', /^(objects?|files?|jobs?|appearance|users?)\.name$|\.location$/],
  ['path', ending('name path dir directory folder url uri link href resource download topic')],
  ['hex', ending('colou?r color_m col rgba? hex bit bits_raw flag fun stat cfg aux info')],
  // Only these are known to be the firmware's own, so only here may a word stay that nobody has seen before.
  [
    'code',
    /\.(state|status|gcode_state|method|command|err(or)?_?code|fail_reason|firmware|original|server)$/,
  ],
  [
    'code',
    /\.(([hs]w|ota|loader)_(new_)?ver|((api|software|firmware|protocol|moonraker|klipper|model|mcu)_)?version)$/,
  ],
  ['word', ending('state status stage phase code err mode method command action event result kind service')],
  ['word', ending('type version ver firmware original server')],
  ['model', ending('brand vendor manufacturer maker model')],
];

/** Fields whose large numbers are measurements or codes. Elsewhere, one may be an address or an account. */
const MEASUREMENT = new RegExp(
  `[._](${`time timestamp ts utc date modified uptime duration size bytes? free total used space memory position length len
    temp freq code err error reason attr flags? bits stat state status info version ver colou?r rgba? sequence baudrates? range fan exist
    ticks starttime ctime usagetime usagematerial filesize consumables`
    .split(/\s+/)
    .join('|')})(_[^.]*)?$`,
);

/** Objects whose fields are named by a person. */
const NAMED_ENTRIES = /\.(users|accounts|profiles|files|folders|hosts|printers|networks|clients)$/;

/** Of a field such as Klipper's `TYPE NAME`, only the first word tells what it holds. */
const normalise = (field: string) => partsOf(field.split(' ')[0] ?? '').join('_');

export function describeField(parent: string, field: string) {
  const path = `${normalise(parent)}.${normalise(field)}`;
  // Klipper lists the names of its status fields as `objects`.
  const kind =
    path === 'result.objects' ? 'field' : (RULES.find(([, rule]) => rule.test(path))?.[0] ?? 'text');
  // Creality's id of a run is its start time, and has to stay equal to it.
  const isMeasurement = MEASUREMENT.test(path) || path === 'history_list.id';
  return { kind, isMeasurement, hasNamedEntries: NAMED_ENTRIES.test(path) };
}
