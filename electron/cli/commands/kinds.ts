/** What the CLI says about the kinds of printer. */
import { DRIVER_KINDS, type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';

const WIDTH = Math.max(...DRIVER_KINDS.map(({ length }) => length)) + 2;

function describeKind(kind: DriverKind): string[] {
  const { name, otherNames = [], traits } = MANIFESTS[kind];
  return [traits.experimental ? `${name} (experimental)` : name, ...otherNames].map(
    (label, n) => `  ${(n === 0 ? kind : '').padEnd(WIDTH)}${label}`,
  );
}

export const KINDS_HELP = ['', 'Kinds:', ...DRIVER_KINDS.flatMap(describeKind)].join('\n');

/** What the connection form says too. */
export function notesOn(kind: DriverKind): string[] {
  const { t } = ENGLISH;
  const { traits, fields } = MANIFESTS[kind];
  const experimental = `${t('connect.experimental.label')}. ${t('connect.experimental.help')}`;
  return [
    ...(fields.secret ? [] : [`${t('connect.open.label')} ${t('connect.open.help')}`]),
    ...(traits.experimental ? [`${experimental} To report a problem, run "printers record".`] : []),
  ];
}
