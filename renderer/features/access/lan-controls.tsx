import { type ReactNode, useEffect, useState } from 'react';
import { z } from 'zod';
import { formatLanError, LanChange, type LanListener, type LanStatus } from '#shared/contract/lan.ts';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { Modal } from '../../components/modal.tsx';
import { NetworkHelp } from '../../components/network-help.tsx';
import type { Answer } from '../../store/request-client.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useIsConnected } from '../../store/replica/replica-store.ts';
import { MoreSettings, SettingsRow, Toggle } from '../settings/settings-controls.tsx';
import { AccessForm } from './access-form.tsx';
import { useClients } from '../../store/clients.ts';

const PortForm = z.object({ port: z.string().transform(Number).pipe(LanChange.shape.port.unwrap()) });

type Lan = Readonly<{ status: LanStatus; change: (next: LanChange) => Promise<Answer> }>;

/**
 * One of this workstation's LAN listeners, or null until its status is known.
 * @param dialog changes are not pushed, so the status is read again whenever this changes
 */
export function useLan(listener: LanListener, dialog: unknown): Lan | null {
  const { ask } = useClients();
  const connected = useIsConnected();
  const [status, setStatus] = useState<LanStatus | null>(null);
  useEffect(() => {
    if (!connected) return;
    void ask('lan', { listener }).then((answer) => {
      if (answer.ok) setStatus(answer.status);
    });
  }, [ask, listener, connected, dialog]);
  const change = async (next: LanChange) => {
    const answer = await ask('lan', { change: next, listener });
    if (answer.ok) setStatus(answer.status);
    return answer;
  };
  return status && { status, change };
}

type LanControlsProps = Lan &
  Readonly<{ text: 'account.tablets' | 'integrations'; disabledReason?: string | null; children: ReactNode }>;

/** The switch of a LAN listener, what it offers, and its port. */
export function LanControls({
  status: { enabled, port, error },
  change,
  text,
  disabledReason = null,
  children,
}: LanControlsProps) {
  const translator = useTranslator();
  const { t } = translator;
  const [failure, setFailure] = useState<string | null>(null);
  const [editing, setEditing] = useState(false);
  const close = () => setEditing(false);
  const send = (next: LanChange) => {
    setFailure(null);
    return change(next);
  };
  return (
    <>
      <Toggle
        name={t(`${text}.lan`)}
        description={t(`${text}.lanDescription`)}
        disabledReason={disabledReason}
        on={enabled}
        onChange={async (on) => {
          const answer = await send({ enabled: on });
          if (!answer.ok) setFailure(answer.message);
        }}
      />
      <ErrorAlert message={failure ?? (error && formatLanError(translator, error))} />
      {children}
      {disabledReason === null && (
        <MoreSettings>
          <SettingsRow name={t('account.tablets.port')} description={port}>
            <button type="button" className="button" onClick={() => setEditing(true)}>
              {t(`${text}.changePort`)}
            </button>
          </SettingsRow>
        </MoreSettings>
      )}
      {enabled && <NetworkHelp listeners={[{ protocol: 'tcp', port }]} />}
      {editing && (
        <Modal title={t(`${text}.changePort`)} description={t(`${text}.portDescription`)} onClose={close}>
          <AccessForm
            submit={t('account.save')}
            schema={PortForm}
            defaults={{ port: String(port) }}
            send={(body) => send({ enabled, ...body })}
            onClose={close}
          >
            <TextField name="port" label={t('account.tablets.port')} numeric width={2} />
          </AccessForm>
        </Modal>
      )}
    </>
  );
}
