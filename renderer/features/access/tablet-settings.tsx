import { QrCode } from 'lucide-react';
import { useEffect, useState } from 'react';
import { z } from 'zod';
import { formatLanError, LanChange, type LanStatus } from '../../../shared/contract/lan.ts';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { Modal } from '../../components/modal.tsx';
import { useAccessClient } from '../../store/access/access-client.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { SettingsGroup, SettingsRow, Toggle } from '../settings/settings-controls.tsx';
import { AccessForm } from './access-form.tsx';
import { CreateToken } from './token-dialog.tsx';
import { isOverLan } from '../../lib/browser.ts';

const PortForm = z.object({ port: z.string().transform(Number).pipe(LanChange.shape.port.unwrap()) });

/** Turns this workstation's LAN access on or off, and pairs tablets with it. */
export function TabletSettings() {
  const translator = useTranslator();
  const { t } = translator;
  const { lan } = useAccessClient();
  const connected = useReplica(({ connection }) => connection === 'connected');
  const [status, setStatus] = useState<LanStatus | null>(null);
  const [failure, setFailure] = useState<string | null>(null);
  const [dialog, setDialog] = useState<'pair' | 'port' | null>(null);
  // Changes are not pushed, so ask again whenever the address may be needed or out of date.
  useEffect(() => {
    if (!connected) return;
    void lan().then((answer) => {
      if (answer.ok) setStatus(answer.status);
    });
  }, [lan, connected, dialog]);
  if (status === null) return null;

  const { enabled, port, overridden, endpoint, error } = status;
  const close = () => setDialog(null);
  const change = async (next: LanChange) => {
    setFailure(null);
    const answer = await lan(next);
    if (answer.ok) setStatus(answer.status);
    return answer;
  };
  // Over the LAN, a change would cut off this page.
  const fixed = overridden ? 'overridden' : isOverLan() ? 'remote' : null;
  return (
    <SettingsGroup title={t('account.tablets.title')} description={t('account.tablets.description')}>
      <Toggle
        name={t('account.tablets.lan')}
        description={t('account.tablets.lanDescription')}
        disabledReason={fixed && t(`account.tablets.${fixed}`)}
        on={enabled}
        onChange={async (on) => {
          const answer = await change({ enabled: on });
          if (!answer.ok) setFailure(answer.message);
        }}
      />
      <ErrorAlert message={failure ?? (error && formatLanError(translator, error))} />
      {fixed === null && (
        <SettingsRow name={t('account.tablets.port')} description={port}>
          <button type="button" className="button" onClick={() => setDialog('port')}>
            {t('account.tablets.changePort')}
          </button>
        </SettingsRow>
      )}
      {endpoint !== null && (
        <>
          <SettingsRow name={t('account.tablets.address')} description={endpoint.origins.join(', ')}>
            <button type="button" className="button" onClick={() => setDialog('pair')}>
              <QrCode aria-hidden size={15} />
              {t('account.tablets.create')}
            </button>
          </SettingsRow>
          <SettingsRow
            name={t('account.tablets.fingerprint')}
            description={<span className="fingerprint">{endpoint.fingerprint}</span>}
          />
          {dialog === 'pair' && <CreateToken endpoint={endpoint} onClose={close} />}
        </>
      )}
      {dialog === 'port' && (
        <Modal
          title={t('account.tablets.changePort')}
          description={t('account.tablets.portDescription')}
          onClose={close}
        >
          <AccessForm
            submit={t('account.save')}
            schema={PortForm}
            defaults={{ port: String(port) }}
            send={(body) => change({ enabled, ...body })}
            onClose={close}
          >
            <TextField name="port" label={t('account.tablets.port')} numeric width={2} />
          </AccessForm>
        </Modal>
      )}
    </SettingsGroup>
  );
}
