/** Spoolman's settings. Every value is JSON text. */
import { z } from 'zod';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { Shop } from '#shared/domain/model.ts';
import { DEFAULT_SETTINGS, settingsOf } from '#shared/domain/settings/schema.ts';
import { parseValue } from '#shared/domain/spoolman/extra-fields.ts';
import { FieldEntity, SettingKey, SettingValue } from '#shared/domain/spoolman/schema.ts';
import { HttpError } from '../../errors.ts';
import { listFields, replaceFields } from './extra-fields.ts';
import { parse } from './validation.ts';

const DEFAULTS: Readonly<Record<z.infer<typeof SettingKey>, unknown>> = {
  currency: DEFAULT_SETTINGS.currency,
  round_prices: false,
  print_presets: [],
  label_designs: [],
  base_url: '',
  locations: [],
  locations_spoolorders: {},
  dashboard_groups: {},
  dashboard_spoolorders: {},
};

const typeOf = (value: unknown) => (Array.isArray(value) ? 'array' : value === null ? 'null' : typeof value);
const fieldsKey = (entity: FieldEntity) => `extra_fields_${entity}`;

export const SETTING_KEYS: readonly string[] = [...SettingKey.options, ...FieldEntity.options.map(fieldsKey)];

/** @param stored what a client has set, which takes the place of the shop's `own` value */
function settingView(fallback: unknown, own: unknown, stored?: string | null) {
  const value = stored ?? JSON.stringify(own);
  return {
    value,
    is_set: typeof stored === 'string' || value !== JSON.stringify(fallback),
    type: typeOf(fallback),
  };
}

const entityOf = (key: string) => FieldEntity.options.find((entity) => fieldsKey(entity) === key);

function storedKey(key: string) {
  const known = SettingKey.safeParse(key).data;
  if (known === undefined) throw new HttpError(404, `Setting ${key} does not exist.`);
  return known;
}

/** @throws HttpError */
export function getSetting(shop: Shop, key: string) {
  const entity = entityOf(key);
  if (entity !== undefined) return settingView([], listFields(shop, entity));
  const fallback = DEFAULTS[storedKey(key)];
  const own = key === 'currency' ? settingsOf(shop).currency : fallback;
  return settingView(fallback, own, shop.spoolmanSettings.get(key)?.value);
}

/**
 * An empty text or `null` unsets it.
 * @throws InvalidRequest, HttpError
 */
export function saveSetting(shop: Shop, key: string, body: unknown): InternalCommand {
  const text = parse(z.string(), body);
  const { type } = getSetting(shop, key);
  const value = text === '' || text === 'null' ? null : text;
  if (value !== null && (typeOf(parseValue(value)) !== type || !SettingValue.safeParse(value).success))
    throw new HttpError(
      400,
      `Setting ${key} needs a JSON value of the type ${type}, in up to 65535 characters.`,
    );
  const entity = entityOf(key);
  return entity === undefined
    ? { type: 'spoolman.saveSetting', key: storedKey(key), value }
    : replaceFields(entity, parseValue(value ?? '[]'));
}
