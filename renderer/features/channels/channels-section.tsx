import { Bell, BellOff, Pencil, Plus, Trash2, TriangleAlert } from 'lucide-react';
import { useCallback, useEffect, useState } from 'react';
import { z } from 'zod';
import { type ChannelAction, type ChannelView, formatDeliveryProblem } from '#shared/contract/channels.ts';
import { ChannelSettings } from '#shared/domain/notifications/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { Modal } from '../../components/modal.tsx';
import { useNow } from '../../components/time.tsx';
import { poll } from '../../lib/poll.ts';
import type { Answer } from '../../store/request-client.ts';
import { useLanguage, useTranslator } from '../../store/preferences/language-store.ts';
import { AccessForm } from '../access/access-form.tsx';
import { SettingsGroup, SettingsRow } from '../settings/settings-controls.tsx';
import { ChannelDialog } from './channel-dialog.tsx';
import { useClients } from '../../store/clients.ts';

/** Channels are in a private table, so their changes are not pushed. */
const POLL_MS = 2_000;

/** Lists and manages the shop's notification channels. */
export function ChannelsSection() {
  const { t } = useTranslator();
  const { ask } = useClients();
  const [channels, setChannels] = useState<readonly ChannelView[]>([]);
  const [adding, setAdding] = useState(false);
  const send = useCallback(
    async (action: ChannelAction): Promise<Answer> => {
      const answer = await ask('channels', action);
      if (!answer.ok) return answer;
      if (answer.problem !== null)
        return {
          ok: false,
          message: formatDeliveryProblem(useLanguage.getState().translator, answer.problem),
        };
      setChannels(answer.channels);
      return answer;
    },
    [ask],
  );
  useEffect(() => poll(() => send({ action: 'list' }).then(() => undefined), POLL_MS), [send]);
  return (
    <SettingsGroup title={t('channels.title')} description={t('settings.shop.description')}>
      <SettingsRow name={t('channels.name')} description={t('channels.description')}>
        <button type="button" className="button" onClick={() => setAdding(true)}>
          <Plus size={15} />
          {t('channels.add')}
        </button>
      </SettingsRow>
      <ul className="access-list" aria-label={t('channels.title')}>
        {channels.map((channel) => (
          <ChannelRow key={channel.id} channel={channel} send={send} />
        ))}
      </ul>
      {adding && <ChannelDialog send={send} onClose={() => setAdding(false)} />}
    </SettingsGroup>
  );
}

type ChannelRowProps = Readonly<{ channel: ChannelView; send: (action: ChannelAction) => Promise<Answer> }>;

function ChannelRow({ channel, send }: ChannelRowProps) {
  const { t } = useTranslator();
  const { id, name, enabled, error, backlog } = channel;
  const [dialog, setDialog] = useState<'edit' | 'remove' | null>(null);
  const [testing, setTesting] = useState(false);
  const [outcome, setOutcome] = useState('');
  const close = () => {
    setDialog(null);
    setOutcome('');
  };
  const test = async () => {
    setOutcome('');
    setTesting(true);
    const answer = await send({ action: 'test', id });
    setTesting(false);
    setOutcome(answer.ok ? t('channels.test.sent') : t('channels.test.failed', { reason: answer.message }));
  };
  const toggle = async () => {
    const answer = await send({
      action: 'save',
      id,
      channel: { ...ChannelSettings.parse(channel), enabled: !enabled },
    });
    setOutcome(answer.ok ? '' : answer.message);
  };
  const EnabledIcon = error ? TriangleAlert : Bell;
  const Icon = enabled ? EnabledIcon : BellOff;
  const ToggleIcon = enabled ? BellOff : Bell;
  const turnOff = backlog > 0 ? 'channels.turnOffAndDiscard' : 'channels.turnOff';
  return (
    <li className="settings-row channel">
      <Icon size={16} />
      <p className="settings-text">
        <span className="settings-name">{name}</span>
        <DeliveryStatus channel={channel} />
        <span role="status">{outcome}</span>
      </p>
      <BusyButton busy={testing} aria-label={t('channels.test.label', { name })} onClick={() => void test()}>
        {t('channels.test.submit')}
      </BusyButton>
      <ActionMenu
        label={t('files.more', { name })}
        actions={[
          {
            label: t('components.edit'),
            icon: <Pencil size={15} />,
            run: () => setDialog('edit'),
          },
          {
            label: t(enabled ? turnOff : 'channels.turnOn'),
            icon: <ToggleIcon size={15} />,
            run: () => void toggle(),
          },
          {
            label: t('channels.remove.submit'),
            icon: <Trash2 size={15} />,
            danger: true,
            run: () => setDialog('remove'),
          },
        ]}
      />
      {dialog === 'edit' && <ChannelDialog channel={channel} send={send} onClose={close} />}
      {dialog === 'remove' && (
        <Modal
          title={t('channels.remove.title', { name })}
          description={t('channels.remove.description')}
          onClose={close}
        >
          <AccessForm
            danger
            submit={t('channels.remove.submit')}
            schema={z.unknown()}
            send={() => send({ action: 'remove', id })}
            onClose={close}
          />
        </Modal>
      )}
    </li>
  );
}

function DeliveryStatus({ channel }: Pick<ChannelRowProps, 'channel'>) {
  const translator = useTranslator();
  const { t, timestamp } = translator;
  const now = useNow();
  const { kind, host, enabled, deliveredAt, backlog, dropped, error } = channel;
  const last =
    deliveredAt === null
      ? t('channels.status.unused')
      : t('channels.status.delivered', { time: timestamp(deliveredAt, now) });
  const facts = [
    t(`channels.kinds.${kind}`),
    host,
    enabled ? last : t('channels.status.off'),
    backlog > 0 && t('channels.status.backlog', { count: backlog }),
    dropped > 0 && t('channels.status.dropped', { count: dropped }),
  ];
  return (
    <>
      <span className="muted">{joinFacts(...facts)}</span>
      {error !== null && (
        <span className="field-error">
          {t('channels.status.failing', {
            time: timestamp(error.since, now),
            reason: formatDeliveryProblem(translator, error),
          })}
        </span>
      )}
    </>
  );
}
