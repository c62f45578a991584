import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import {
  type ChannelAction,
  type ChannelInput,
  type ChannelView,
  Destination,
} from '#shared/contract/channels.ts';
import {
  CHANNEL_KINDS,
  ChannelSettings,
  EVENT_TYPES,
  type EventType,
  KINDS_WITH_PHOTOS,
} from '#shared/domain/notifications/schema.ts';
import { LANGUAGES } from '#shared/i18n/language.ts';
import { CheckboxField, CredentialField, SelectField, TextField } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { Modal } from '../../components/modal.tsx';
import type { Answer } from '../../store/request-client.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopName } from '../../store/replica/replica-store.ts';
import { AccessForm } from '../access/access-form.tsx';

/** The events that call for a person. */
const DEFAULT_EVENTS: readonly EventType[] = [
  'print.finished',
  'print.failed',
  'print.review',
  'job.pending',
  'spool.low',
  'printer.attention',
  'shop.attention',
  'maintenance.due',
];

/** A dot in a field's name would nest its value. */
const eventField = (type: EventType) => type.replace('.', '_');

/** Each service has its own field, so that switching never sends one's secret to another. */
const secretField = (kind = '') => `${kind}Secret`;

const ChannelForm = z.custom<Values>().transform((values, context): ChannelInput => {
  const { name, language, kind, url, username, chatId, from, to, topicPrefix, discoveryPrefix } = values;
  const events = EVENT_TYPES.filter((type) => values[eventField(type)] === 'yes');
  const homeAssistant = values.homeAssistant === 'yes';
  const settings = ChannelSettings.safeParse({
    name,
    language,
    events,
    photos: values.photos === 'yes',
    ...(kind === 'mqtt' && { topicPrefix, homeAssistant, ...(homeAssistant && { discoveryPrefix }) }),
  });
  const destination = Destination.optional().safeParse(
    values.replace === 'yes'
      ? {
          kind,
          url,
          secret: values[secretField(kind)],
          ...(kind === 'mqtt' && { username }),
          ...(kind === 'email' && { username, from, to }),
          ...(kind === 'telegram' && { chatId, url: values.botServer }),
        }
      : undefined,
  );
  const renamed: Values = { secret: secretField(kind), ...(kind === 'telegram' && { url: 'botServer' }) };
  if (settings.success && destination.success) return { ...settings.data, destination: destination.data };
  for (const issue of [settings, destination].flatMap(({ error }) => error?.issues ?? []))
    context.addIssue({ ...issue, path: issue.path.map((key) => renamed[String(key)] ?? key) });
  return z.NEVER;
});

const newSigningSecret = () =>
  `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(24))))}`;

const suggestPrefix = (shop: string) =>
  `printraft/${
    shop
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu)
      ?.join('-') ?? 'shop'
  }`;

type ChannelDialogProps = Readonly<{
  /** The channel to edit. Omit it to add one. */
  channel?: ChannelView;
  send: (action: ChannelAction) => Promise<Answer>;
  onClose: () => void;
}>;

/** Adds or edits a channel. It keeps no draft, because the address is a secret. */
export function ChannelDialog({ channel, send, onClose }: ChannelDialogProps) {
  const { t, language } = useTranslator();
  const shop = useShopName();
  // Chosen once, so that submitting again after a lost response adds no second channel.
  const [id] = useState(() => channel?.id ?? crypto.randomUUID());
  const [defaults] = useState(() => ({
    name: '',
    kind: 'ntfy',
    language,
    ...(channel && { name: channel.name, kind: channel.kind, language: channel.language }),
    replace: channel === undefined || channel.error?.code === 'secretMissing' ? 'yes' : '',
    url: '',
    photos: channel?.photos ? 'yes' : '',
    [secretField('webhook')]: newSigningSecret(),
    topicPrefix: channel?.kind === 'mqtt' ? channel.topicPrefix : suggestPrefix(shop),
    homeAssistant: channel?.homeAssistant === false ? '' : 'yes',
    discoveryPrefix: channel?.discoveryPrefix ?? 'homeassistant',
    ...Object.fromEntries((channel?.events ?? DEFAULT_EVENTS).map((type) => [eventField(type), 'yes'])),
  }));
  return (
    <Modal
      title={channel ? t('channels.edit', { name: channel.name }) : t('channels.add')}
      description={t('channels.reachable')}
      onClose={onClose}
    >
      <AccessForm
        submit={t(channel ? 'channels.save' : 'channels.add')}
        schema={ChannelForm}
        defaults={defaults}
        send={(input) =>
          send({ action: 'save', id, channel: { ...input, enabled: channel?.enabled ?? true } })
        }
        onClose={onClose}
      >
        <TextField name="name" label={t('account.name')} width={channel ? 6 : 3} />
        {channel ? (
          <CheckboxField name="replace" label={t('channels.fields.replace', { host: channel.host })} />
        ) : (
          <SelectField name="kind" label={t('channels.fields.kind')} width={3}>
            {CHANNEL_KINDS.map((kind) => (
              <option key={kind} value={kind}>
                {t(`channels.kinds.${kind}`)}
              </option>
            ))}
          </SelectField>
        )}
        <ServiceFields />
        <SelectField name="language" label={t('channels.fields.language')} width={3}>
          {LANGUAGES.map((code) => (
            <option key={code} value={code} lang={code}>
              {new Intl.DisplayNames(code, { type: 'language' }).of(code)}
            </option>
          ))}
        </SelectField>
        <fieldset className="channel-events">
          <legend>{t('channels.fields.events')}</legend>
          {EVENT_TYPES.map((type) => (
            <CheckboxField key={type} name={eventField(type)} label={t(`channels.events.${type}`)} />
          ))}
        </fieldset>
      </AccessForm>
    </Modal>
  );
}

function ServiceFields() {
  const { t } = useTranslator();
  const kind = Destination.shape.kind.parse(useWatch({ name: 'kind' }));
  const isReplacing = useWatch<Values>({ name: 'replace' }) === 'yes';
  const hasDiscovery = useWatch<Values>({ name: 'homeAssistant' }) === 'yes';
  const secret = secretField(kind);
  return (
    <>
      {isReplacing && kind === 'telegram' && (
        <>
          <CredentialField
            kind="deviceKey"
            name={secret}
            label={t('channels.fields.botToken')}
            hint={t('channels.hints.botToken')}
            width={3}
          />
          <TextField
            name="chatId"
            label={t('channels.fields.chatId')}
            hint={t('channels.hints.chatId')}
            width={3}
          />
          <TextField
            name="botServer"
            label={t('channels.fields.botServer')}
            hint={t('channels.hints.telegram')}
          />
        </>
      )}
      {isReplacing && kind !== 'telegram' && (
        <>
          <TextField name="url" label={t('channels.fields.url')} hint={t(`channels.hints.${kind}`)} />
          {kind === 'webhook' && (
            <TextField
              name={secret}
              label={t('channels.fields.signingSecret')}
              hint={t('channels.hints.signingSecret')}
            />
          )}
          {kind === 'ntfy' && (
            <CredentialField kind="deviceKey" name={secret} label={t('channels.fields.token')} width={3} />
          )}
          {kind === 'email' && (
            <>
              <TextField name="from" label={t('channels.fields.from')} width={3} />
              <TextField name="to" label={t('channels.fields.to')} hint={t('channels.hints.to')} width={3} />
            </>
          )}
          {(kind === 'mqtt' || kind === 'email') && (
            <>
              <TextField name="username" label={t('channels.fields.username')} width={3} />
              <CredentialField
                key={secret}
                kind="deviceKey"
                name={secret}
                label={t('channels.fields.password')}
                width={3}
              />
            </>
          )}
        </>
      )}
      {KINDS_WITH_PHOTOS.includes(kind) && (
        <CheckboxField name="photos" label={t('channels.fields.photos')} />
      )}
      {kind === 'mqtt' && (
        <>
          <CheckboxField name="homeAssistant" label={t('channels.fields.homeAssistant')} />
          <TextField
            name="topicPrefix"
            label={t('channels.fields.topicPrefix')}
            hint={t('channels.hints.topicPrefix')}
            width={3}
          />
          {hasDiscovery && (
            <TextField name="discoveryPrefix" label={t('channels.fields.discoveryPrefix')} width={3} />
          )}
        </>
      )}
    </>
  );
}
