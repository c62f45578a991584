/** Says which plates would make an order finish sooner. */
import { useMemo, useSyncExternalStore } from 'react';
import type { MissingPlates } from '#shared/contract/orders.ts';
import { formatMissingPlates } from '#shared/dispatch/messages.ts';
import { missingPlates, needsAdvice } from '#shared/dispatch/missing-plates.ts';
import { orderOutlook } from '#shared/dispatch/order-outlook.ts';
import { formatPlateRef } from '#shared/domain/jobs/files.ts';
import { findPart, platesOf } from '#shared/domain/parts/plates.ts';
import { distinctBy } from '#shared/lib/arrays.ts';
import { createSlicedStore } from '../../lib/sliced-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { forecastStore } from '../dispatch/plan-store.ts';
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

function* adviceFor(id: string) {
  const forecast = forecastStore.get();
  const order = forecast?.input.shop.orders.get(id);
  if (
    !forecast ||
    order?.state !== 'open' ||
    !needsAdvice(orderOutlook(forecast.input.shop, order, forecast))
  )
    return null;
  const missing = yield* missingPlates(forecast.input, order, forecast);
  return missing && { missing, now: forecast.now };
}

export function OrderAdvice({ order }: Readonly<{ order: string }>) {
  const store = useMemo(() => createSlicedStore(() => adviceFor(order), forecastStore.subscribe), [order]);
  const advice = useSyncExternalStore(store.subscribe, store.get);
  return advice && <PlateAdvice {...advice} />;
}
