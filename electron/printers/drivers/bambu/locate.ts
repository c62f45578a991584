/** Works out where on the memory card a run's file is. The layouts are those that ha-bambulab and Bambuddy have seen. */
import { distinct } from '#shared/lib/arrays.ts';
import { tryDecodeUri } from '#shared/lib/strings.ts';
import { hasBit, type Print } from './messages.ts';
import { baseName, type Run } from './run.ts';

/** Local prints are sent to the root, and cloud prints are kept in the cache. */
const LOCAL_FOLDERS = ['/', '/cache/', '/model/'];
const CLOUD_FOLDERS = ['/cache/', '/'];
const ON_CARD = /^(?:ftp:\/\/|file:\/\/(?:\/mnt)?\/sdcard|file:\/\/\/media\/usb\d)\/*(.+)/;
const PRINTABLE = /\.(3mf|gcode)$/i;
/** "Store sent files on external storage", as Bambu Studio reads it from `cfg`. */
const KEEPS_COPY_BIT = 19;

/**
 * Groups of paths, the likeliest first. The first group that has a file decides. If it has files that differ, nothing
 * tells which one is meant.
 */
export type Places = readonly (readonly string[])[];

/** @param run the run that had this name, if one was seen */
export function placesOf(
  name: string,
  run: Pick<Run, 'command' | 'origin'> | undefined,
  status: Print,
): Places {
  const url = run?.command?.url ?? '';
  const { gcode_file = '', print_type = '' } = run?.origin ?? {};
  const isCloud = url === '' ? print_type === 'cloud' : /^https?:/.test(url);
  const within = (folders: readonly string[], names: readonly string[]) =>
    folders.map((folder) => names.map((fileName) => folder + fileName));

  const path = ON_CARD.exec(url)?.[1];
  // Some clients encode the name, and Bambu Studio does not.
  if (path !== undefined) return [[`/${path}`], [`/${tryDecodeUri(path)}`]];
  if (url !== '' && !isCloud) {
    // FTP does not reach the internal storage. A file of that name on the card is another, unless it was just copied.
    const isCopied =
      url.startsWith('brtc:') && status.cfg !== undefined && hasBit(status.cfg, KEEPS_COPY_BIT);
    return isCopied ? [within(CLOUD_FOLDERS, [baseName(url)]).flat()] : [];
  }
  if (gcode_file.startsWith('/usr/')) return [];

  // An A1 or P1 gives the file's real name while it prints.
  const stems = /\.3mf$/i.test(gcode_file)
    ? [baseName(gcode_file)]
    : [name, name.replace(/[ <>[\]:/\\|?*"]/g, '_')].filter((stem) => !stem.includes('/'));
  return distinct(stems).flatMap((stem) => {
    const names = PRINTABLE.test(stem) ? [stem] : [`${stem}.gcode.3mf`, `${stem}.3mf`];
    const groups = within(isCloud ? CLOUD_FOLDERS : LOCAL_FOLDERS, names);
    // Bambu Studio adds its extension even to a name that looks like a file's.
    const longer = PRINTABLE.test(stem)
      ? [within(CLOUD_FOLDERS, [`${stem}.gcode.3mf`, `${stem}.3mf`]).flat()]
      : [];
    return [...(isCloud || print_type === 'local' ? groups : [groups.flat()]), ...longer];
  });
}
