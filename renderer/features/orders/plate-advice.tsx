/** Says which plates would make an order finish sooner. */
import { useMemo, useSyncExternalStore } from 'react';
import type { MissingPlates } from '#shared/contract/orders.ts';
import { formatMissingPlates } from '#shared/dispatch/messages.ts';
import { needsAdvice } from '#shared/dispatch/missing-plates.ts';
import { orderOutlook } from '#shared/dispatch/order-outlook.ts';
import { formatPlateRef } from '#shared/domain/jobs/files.ts';
import { findPart, platesOf } from '#shared/domain/parts/plates.ts';
import { distinctBy } from '#shared/lib/arrays.ts';
import { createAskedStore } from '../../lib/asked-store.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { forecastStore } from '../dispatch/forecast-store.ts';
import { useLibrary } from '../files/parts.ts';
import { PlateBlockers } from '../files/plate-details.tsx';
import { PickFilesButton } from '../files/uploads/file-picker.tsx';

export function PlateAdvice({ missing, now }: Readonly<{ missing: MissingPlates; now: number }>) {
  const translator = useTranslator();
  const library = useLibrary();
  return (
    <div className="button-row plate-advice">
      <p className="hint">
        {formatMissingPlates(translator, missing, translator.upcoming(missing.expectedAt, now))}
      </p>
      {missing.parts.flatMap(({ id, name }) =>
        platesOf(library, findPart(library, id)).map((plate) => (
          <PlateBlockers key={formatPlateRef(plate)} plate={plate} name={name} among={missing.models} />
        )),
      )}
      {distinctBy(missing.parts, ({ name }) => name).map(({ id, name }) => (
        <PickFilesButton
          key={id}
          target={{ part: id }}
          label={translator.t('estimate.addPlates', { name })}
        />
      ))}
    </div>
  );
}

export function OrderAdvice({ order }: Readonly<{ order: string }>) {
  const { request } = useClients();
  const store = useMemo(
    () =>
      createAskedStore(async () => {
        const forecast = forecastStore.get();
        const record = useReplica.getState().tables.orders.get(order);
        if (!forecast || record?.state !== 'open') return null;
        if (!needsAdvice(orderOutlook(forecast.shop, record, forecast))) return null;
        const missing = await request('plateAdvice', { id: order });
        return missing && { missing, now: forecast.now };
      }, forecastStore.subscribe),
    [request, order],
  );
  const advice = useSyncExternalStore(store.subscribe, store.get);
  return advice && <PlateAdvice {...advice} />;
}
