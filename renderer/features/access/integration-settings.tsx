import { Copy } from 'lucide-react';
import { useState } from 'react';
import { z } from 'zod';
import { NewToken } from '#shared/contract/access.ts';
import { formatAddress } from '#shared/contract/address.ts';
import { integrationAddress } from '#shared/contract/lan.ts';
import { type Integration, INTEGRATIONS } from '#shared/domain/access/schema.ts';
import { SelectField, TextField } from '../../components/forms/fields.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { copyText } from '../../lib/clipboard.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { SettingsGroup, SettingsRow } from '../settings/settings-controls.tsx';
import { AccessForm } from './access-form.tsx';
import { LanControls, useLan } from './lan-controls.tsx';
import { useClients } from '../../store/clients.ts';

const ConnectForm = z.object({ name: NewToken.shape.name, printer: z.string().optional() });

/** Hands out addresses and keys for slicers and Spoolman clients, and opens this workstation to them. */
export function IntegrationSettings() {
  const { t } = useTranslator();
  const [connecting, setConnecting] = useState<Integration | null>(null);
  const lan = useLan('integrations', connecting);
  const local = useReplica(({ health }) => {
    const http = health?.members.find(({ self }) => self)?.http;
    return http ? `http://${formatAddress(http)}` : null;
  });
  if (lan === null) return null;

  const { endpoint } = lan.status;
  const origin = endpoint?.origins[0] ?? local;
  return (
    <SettingsGroup title={t('integrations.title')} description={t('integrations.description')}>
      <LanControls {...lan} text="integrations">
        {origin !== null &&
          INTEGRATIONS.map((integration) => (
            <SettingsRow
              key={integration}
              name={t(`integrations.${integration}.name`)}
              description={integrationAddress(origin, integration, '…')}
            >
              <button type="button" className="button" onClick={() => setConnecting(integration)}>
                {t(`integrations.${integration}.connect`)}
              </button>
            </SettingsRow>
          ))}
      </LanControls>
      {origin !== null && connecting !== null && (
        <Connect
          scope={connecting}
          origin={origin}
          isLocal={endpoint === null}
          onClose={() => setConnecting(null)}
        />
      )}
    </SettingsGroup>
  );
}

type ConnectProps = Readonly<{ scope: Integration; origin: string; isLocal: boolean; onClose: () => void }>;

function Connect(props: ConnectProps) {
  const { scope, isLocal, onClose } = props;
  const { t } = useTranslator();
  const { manage } = useClients().access;
  const printers = useTable('printers');
  const [token, setToken] = useState<string>();
  const send = async ({ name, printer }: z.output<typeof ConnectForm>) => {
    const answer = await manage({ type: 'createToken', name, scope, ...(printer && { printer }) });
    if (answer.ok) setToken(answer.token);
    return answer;
  };
  const description = t(`integrations.${scope}.${token === undefined ? 'before' : 'after'}`);
  return (
    <Modal
      title={t(`integrations.${scope}.connect`)}
      description={isLocal ? `${description} ${t('integrations.localOnly')}` : description}
      onClose={onClose}
    >
      {token === undefined ? (
        <AccessForm
          staysOpen
          submit={t(`integrations.${scope}.submit`)}
          schema={ConnectForm}
          send={send}
          onClose={onClose}
        >
          <TextField name="name" label={t('account.name')} hint={t('integrations.nameHint')} />
          {scope === 'spoolman' && (
            <SelectField
              name="printer"
              label={t('integrations.printer')}
              hint={t('integrations.printerHint')}
            >
              <option value="">{t('integrations.noPrinter')}</option>
              {[...printers.values()]
                .filter(({ retired }) => !retired)
                .map(({ id, name }) => (
                  <option key={id} value={id}>
                    {name}
                  </option>
                ))}
            </SelectField>
          )}
        </AccessForm>
      ) : (
        <ValuesToPaste {...props} token={token} />
      )}
    </Modal>
  );
}

function ValuesToPaste({ scope, origin, token }: ConnectProps & Readonly<{ token: string }>) {
  const { t } = useTranslator();
  const [status, setStatus] = useState('');
  const row = (name: 'address' | 'key', value: string) => (
    <div className="paste-value">
      <p className="settings-name">{t(`integrations.${name}.name`)}</p>
      <code lang="en" className="invitation-text">
        {value}
      </code>
      <button
        type="button"
        className="button"
        autoFocus={name === 'address'}
        aria-label={t(`integrations.${name}.copy`)}
        onClick={() => setStatus(t(copyText(value) ? `integrations.${name}.copied` : 'shop.add.notCopied'))}
      >
        <Copy size={15} />
        {t('account.tokens.copy')}
      </button>
    </div>
  );
  return (
    <div className="invitation">
      {row('address', integrationAddress(origin, scope, token))}
      {scope === 'slicer' && row('key', token)}
      <footer className="modal-foot">
        <span role="status" className="muted invitation-copied">
          {status}
        </span>
        <CloseButton />
      </footer>
    </div>
  );
}
