"""Writes an invoice for each purchase, in a span that continues the trace of the purchase."""

import os

from flask import Flask, g
from flask_sqlalchemy import SQLAlchemy
from opentelemetry import trace
from penstock import PenstockClient
from penstock.sqlalchemy import write_context

app = Flask(__name__)
app.config["SQLALCHEMY_DATABASE_URI"] = os.environ["DATABASE_URL"].replace("postgresql:", "postgresql+psycopg:", 1)
db = SQLAlchemy(app)
write_context(user=lambda: g.get("user") if g else None)
tracer = trace.get_tracer(__name__)


class Purchase(db.Model):
    id = db.Column(db.Integer, primary_key=True)


class Invoice(db.Model):
    purchase_id = db.Column(db.Integer, primary_key=True)


@app.post("/purchases")
@tracer.start_as_current_span("buy")
def buy():
    g.user = "ann"  # A real application has a login for this.
    db.session.add(Purchase())
    db.session.commit()
    return "", 201


def job(message):
    return app.app_context()


def write_invoice(message):
    if message.event.action == "insert":
        db.session.merge(Invoice(purchase_id=message.event.record["id"]))
        db.session.commit()


@app.cli.command()
def work():
    PenstockClient().consume("invoices", write_invoice, around=job, concurrency=5)
