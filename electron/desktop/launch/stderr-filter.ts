/** Filters Chromium and GTK noise from the app's stderr. Pure. */

/** Chromium's format: `[pid:date/time:LEVEL:file.cc(line)] text`. */
const CHROMIUM = /^\[(?:\d+:)*\d{4}\/\d{6}\.\d+:(\w+):[^\]]*\]/;
/** Messages from GTK and related libraries about themes, settings and modules. */
const TOOLKIT =
  /^(?:\([^)]*:\d+\): )?(?:Gtk|Gdk|GLib|GLib-GIO|dconf|libva|MESA|libEGL|libGL)[\w-]*(?:\s(?:\*\*|error|warning|info))?:/;

/**
 * Chromium logs harmless D-Bus and GPU errors on every start. Fatal errors and the app's own output are never
 * noise.
 */
export function isNoise(line: string): boolean {
  const level = CHROMIUM.exec(line)?.[1];
  if (level !== undefined) return level !== 'FATAL';
  return TOOLKIT.test(line);
}
