import { z } from 'zod';
import { BY_IDS, dialog, recordDialog } from '../../components/define-dialog.tsx';
import { ListingsDialog } from './listings/listings-dialog.tsx';
import { CreateProduct, EditProduct } from './product-forms.tsx';

export const PRODUCT_DIALOGS = {
  'product.create': dialog(CreateProduct, { sku: z.string().optional(), parts: BY_IDS.ids.optional() }),
  'product.listings': dialog(ListingsDialog, {}),
  'product.edit': recordDialog('product', EditProduct),
};
