/** Stands in for a payment provider that has a page of its own. It takes no money. */
import express from 'express';

const { PORT = '3001' } = process.env;
const payments = new Map();

express()
  .post('/payments', express.json(), ({ body }, response) => {
    const id = crypto.randomUUID();
    payments.set(id, { ...body, id, paid: false });
    response.json({ url: `http://localhost:${PORT}/pay/${id}` });
  })
  .param('id', (request, response, next, id) => {
    request.payment = payments.get(id);
    return request.payment ? next() : response.sendStatus(404);
  })
  .get('/payments/:id', ({ payment }, response) => response.json(payment))
  .get('/pay/:id', ({ payment }, response) => response.send(`<!doctype html><html lang="en"><title>Pay</title><link rel="icon" href="data:,">
    <form method="post"><button id="pay">Pay ${Number(payment.amount) / 100}</button> <a id="back" href="${payment.back}?payment=${payment.id}">Back</a></form>`))
  .post('/pay/:id', ({ payment }, response) => {
    payment.paid = true;
    response.redirect(303, `${payment.back}?payment=${payment.id}`);
  })
  .listen(Number(PORT), '127.0.0.1', () => console.log('The provider is open.'));
