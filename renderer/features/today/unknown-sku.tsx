/** The ways to settle a SKU that no product has. */
import { Link, Pencil, Plus, Trash2 } from 'lucide-react';
import { useCallback, useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import type { ItemOf } from '#shared/attention/item.ts';
import { ActionMenu, type MenuAction } from '../../components/action-menu.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { CheckboxField } from '../../components/forms/fields.tsx';
import { PickerField } from '../../components/forms/picker-field.tsx';
import type { PickerOption } from '../../components/forms/picker-rows.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { ColourField } from '../orders/form/choice-fields.tsx';
import { productOption, productsOnSale } from './record-pickers.tsx';
import {
  addAlias,
  hasOnly,
  nameOf,
  namesColour,
  ordersWaitingFor,
  removeSku,
  replaceSku,
} from './sku-commands.ts';

const ICON = { 'aria-hidden': true, size: 15 } as const;

export function UnknownSkuMenu({ item }: Readonly<{ item: ItemOf<'unknownSku'> }>) {
  const { t } = useTranslator();
  const hasProducts = useReplica(({ tables }) =>
    [...tables.products.values()].some(({ retired }) => !retired),
  );
  const { sku, name, personalised, orders } = item;
  const [first, second] = orders;
  const choose: MenuAction = {
    label: t('tasks.sku.choose'),
    icon: <Link {...ICON} />,
    needs: 'product.edit',
    run: () => openDialog({ form: 'sku.choose', sku }),
  };
  const add: MenuAction = {
    label: t('tasks.sku.add'),
    icon: <Plus {...ICON} />,
    needs: 'product.create',
    run: () => openDialog({ form: 'product.create', sku }),
  };
  const edit: MenuAction = {
    label: t('tasks.sku.editOrder'),
    icon: <Pencil {...ICON} />,
    needs: 'order.edit',
    run: () => openDialog({ form: 'order.edit', id: first?.id ?? '' }),
  };
  const remove: MenuAction = {
    label: t('tasks.sku.remove', { count: orders.length }),
    icon: <Trash2 {...ICON} />,
    danger: true,
    needs: 'order.edit',
    run: () => openDialog({ form: 'sku.remove', sku }),
  };
  const actions = [hasProducts && choose, !personalised && add, !second && edit, remove];
  return (
    <ActionMenu
      label={t('tasks.sku.question', { name })}
      trigger={t('tasks.sku.resolve')}
      actions={actions.flatMap((action) => action || [])}
    />
  );
}

type SkuProps = Readonly<{ sku: string }>;

/** The orders that waited when the dialog opened, so that one that arrives later is not changed unseen. */
function useWaitingOrders(sku: string) {
  const table = useTable('orders');
  const [ids] = useState(() => ordersWaitingFor(table, sku).map(({ id }) => id));
  return ids.flatMap((id) => table.get(id) ?? []);
}

export function ChooseProduct({ sku }: SkuProps) {
  const { t } = useTranslator();
  const products = useTable('products');
  const orders = useWaitingOrders(sku);
  const values = useCallback(() => productsOnSale(products), [products]);
  const describe = useCallback(
    (value: string): PickerOption => {
      const product = products.get(value);
      return product ? productOption(product) : { value, title: t('tasks.sku.pick') };
    },
    [products, t],
  );
  const schema = z.object({
    product: z
      .string()
      .min(1)
      .transform((id) => products.get(id) ?? z.NEVER),
    colour: z.string().transform((text) => text.trim() || null),
    remember: z.string(),
  });
  return (
    <CommandForm
      title={t('tasks.sku.chooseTitle')}
      description={t('tasks.sku.waiting', { name: nameOf(orders, sku), count: orders.length })}
      submit={t('tasks.sku.chooseSubmit')}
      schema={schema}
      defaults={{ product: '', colour: '', remember: 'yes' }}
      command={({ product, colour, remember }) =>
        remember ? addAlias(product, sku, colour) : replaceSku(orders, sku, product, colour)
      }
    >
      <PickerField name="product" label={t('tasks.sku.product')} values={values} describe={describe} />
      <ProductDetails hasColour={orders.some((order) => namesColour(order, sku))} />
    </CommandForm>
  );
}

function ProductDetails({ hasColour }: Readonly<{ hasColour: boolean }>) {
  const { t } = useTranslator();
  const id = useWatch<Values>({ name: 'product' });
  const product = useTable('products').get(id);
  return (
    <>
      {product && (
        <ColourField
          name="colour"
          parts={product.parts}
          offered={product.colours}
          placeholder={hasColour ? t('tasks.sku.asOrdered') : undefined}
        />
      )}
      <CheckboxField name="remember" label={t('tasks.sku.remember')} />
    </>
  );
}

export function RemoveSku({ sku }: SkuProps) {
  const { t } = useTranslator();
  const orders = useWaitingOrders(sku);
  const canRemember = orders.some(({ externalId }) => externalId !== null);
  const emptied = orders.filter((order) => hasOnly(order, sku)).length;
  return (
    <CommandForm
      title={t('tasks.sku.removeTitle', { count: orders.length })}
      description={[
        t('tasks.sku.waiting', { name: nameOf(orders, sku), count: orders.length }),
        ...(emptied > 0 ? [t('tasks.sku.cancels', { count: emptied })] : []),
      ].join(' ')}
      submit={t('tasks.sku.removeSubmit')}
      danger
      schema={z.object({ remember: z.string() })}
      defaults={{ remember: canRemember ? 'yes' : '' }}
      command={({ remember }) => removeSku(orders, sku, remember !== '')}
    >
      {canRemember ? <CheckboxField name="remember" label={t('stores.ignore')} /> : undefined}
    </CommandForm>
  );
}
