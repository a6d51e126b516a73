package dev.penstock.broker.features.keys.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.secrets.KeySecret;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.engine.resources.StoredValues;
import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.storage.model.ApiKeyState;
import java.util.List;
import java.util.TreeSet;

/** The section {@code keys} of a resource file. It leaves out the keys of the nodes' configuration. */
public record KeyResources(KeyService keys, StoredValues values) implements ResourceStore {

    private static final List<Setting<?>> MEMBERS = List.of(
            Member.of("id", Member.text(KeyApi::checked), "The access key id.").required(),
            Member.of("scopes", Member.set(1, ApiKeyState.MAX_SCOPES, KeyApi::scope), "What the key may do.")
                    .required(),
            Member.of(
                            "secret",
                            Member.matching("[!-~]{16,256}", "16 to 256 printable characters without spaces"),
                            "The secret, which a new key needs.")
                    .secret());

    public static final ResourceDefinition DEFINITION = resource -> MEMBERS;

    @Override
    public List<ObjectNode> read() {
        return keys.list().stream()
                .map(KeyService.Listed::key)
                .filter(key -> !key.revoked() && !keys.isConfigured(key.id()))
                .map(this::members)
                .toList();
    }

    private ObjectNode members(ApiKeyState key) {
        ObjectNode members = Member.object().put("id", key.id());
        members.set("scopes", Member.array(new TreeSet<>(key.scopes())));
        values.putSecret(
                members,
                "secret",
                key.secret(),
                (master, stored) -> KeySecret.open(master, key.id(), stored).map(KeySecret::secret));
        return members;
    }

    @Override
    public void check(Change change, Checks checks) {
        Resource key = change.resource();
        checks.require(!keys.isConfigured(key.name()), "id", "the nodes' configuration has this key; change it there");
        checks.require(
                keys.list().stream()
                        .noneMatch(known ->
                                known.key().revoked() && known.key().id().equals(key.name())),
                "id",
                "the key with this id is revoked; choose another id");
        checks.attempt("", () -> keys.checkSecret(key.name(), key.text("secret")));
    }

    @Override
    public List<String> effects(Change change) {
        if (change.action() == Change.Action.DELETE) {
            return List.of("The key is revoked, and its id cannot be used again.");
        }
        return change.effectsOfMembers(member ->
                member.equals("secret") ? "The present secret stays valid for 12 hours." : "The scopes apply at once.");
    }

    @Override
    public void write(Change change, Run run) {
        Resource key = change.resource();
        keys.put(key.name(), key.text("secret"), key.texts("scopes")).join();
    }

    @Override
    public void delete(Resource key) {
        keys.revoke(key.name(), false).join();
    }
}
