/** Describes each printer as a device: https://www.home-assistant.io/integrations/mqtt/#mqtt-discovery */
import { createHash } from 'node:crypto';
import type { Printer } from '#shared/domain/model.ts';
import type { ChannelSettings } from '#shared/domain/notifications/schema.ts';
import { getPrinterState } from '#shared/domain/printers/state.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { printerTopic, translatorFor } from './messages.ts';

const CELSIUS = { device_class: 'temperature', unit_of_measurement: '°C', state_class: 'measurement' };

/** `value` is a template over the printer's state topic. Null renders as `None`, which means unknown. */
const ENTITIES = [
  {
    key: 'state',
    component: 'sensor',
    value: 'value_json.reported or value_json.state',
    icon: 'mdi:printer-3d',
  },
  {
    key: 'problem',
    component: 'binary_sensor',
    value: "'ON' if value_json.attention else 'OFF'",
    device_class: 'problem',
  },
  { key: 'plate', component: 'binary_sensor', value: "'ON' if value_json.state == 'plate' else 'OFF'" },
  // A state in Home Assistant has at most 255 characters.
  {
    key: 'print',
    component: 'sensor',
    value: 'value_json.print.name[:255] if value_json.print else None',
    icon: 'mdi:file',
  },
  {
    key: 'progress',
    component: 'sensor',
    value: 'value_json.progressPercent',
    unit_of_measurement: '%',
    icon: 'mdi:progress-clock',
  },
  {
    key: 'remaining',
    component: 'sensor',
    value: 'value_json.remainingMinutes',
    device_class: 'duration',
    unit_of_measurement: 'min',
  },
  { key: 'nozzle', component: 'sensor', value: 'value_json.nozzleC', ...CELSIUS },
  { key: 'bed', component: 'sensor', value: 'value_json.bedC', ...CELSIUS },
] as const;

/** Ids in discovery topics may contain only letters, digits, _ and -. */
const toId = (text: string) =>
  /^[a-z\d-]+$/i.test(text) ? text : createHash('sha256').update(text).digest('hex').slice(0, 12);

const nodeId = ({ topicPrefix }: ChannelSettings) => `printraft_${toId(topicPrefix)}`;

/** `births` are where Home Assistant says that it has started. `configs` is the filter for this site's entities. */
export function discoveryTopics(settings: ChannelSettings) {
  const node = nodeId(settings);
  return {
    // By default, Home Assistant's birth topic does not follow the discovery prefix.
    births: distinct(['homeassistant/status', `${settings.discoveryPrefix}/status`]),
    configs: `${settings.discoveryPrefix}/+/${node}/+/config`,
    isConfig: (topic: string) => topic.split('/').at(-3) === node,
  };
}

/** Returns the retained configuration of each entity, by topic. There are none unless discovery is on. */
export function discoveryConfigs(
  printers: Iterable<Printer>,
  settings: ChannelSettings,
): Map<string, string> {
  const configs = new Map<string, string>();
  const { homeAssistant, discoveryPrefix, topicPrefix, language } = settings;
  if (!homeAssistant) return configs;
  const { t } = translatorFor(language);
  const node = nodeId(settings);
  const entities = ENTITIES.map((entity) => ({ ...entity, name: t(`channels.sensors.${entity.key}`) }));
  for (const printer of printers) {
    if (getPrinterState(printer) === 'retired') continue;
    const id = toId(printer.id);
    const common = {
      state_topic: printerTopic(topicPrefix, printer.id),
      availability_topic: `${topicPrefix}/availability`,
      device: {
        identifiers: [`${node}_${id}`],
        name: printer.name,
        manufacturer: printer.maker,
        model: printer.model,
      },
      origin: { name: 'PrintRaft' },
    };
    for (const { key, component, value, ...entity } of entities)
      configs.set(
        `${discoveryPrefix}/${component}/${node}/${id}_${key}/config`,
        JSON.stringify({
          ...entity,
          unique_id: `${node}_${id}_${key}`,
          value_template: `{{ ${value} }}`,
          ...common,
        }),
      );
  }
  return configs;
}
