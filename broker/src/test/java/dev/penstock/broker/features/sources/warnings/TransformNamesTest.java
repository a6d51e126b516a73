package dev.penstock.broker.features.sources.warnings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.sources.warnings.TransformNames.Doubt;
import dev.penstock.expressions.lineage.Lineage;
import dev.penstock.expressions.transforms.Migrations;
import dev.penstock.expressions.transforms.StreamRules;
import dev.penstock.expressions.transforms.Transforms;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.PublicationFacts.Kind;
import dev.penstock.storage.model.PublicationFacts.Table;
import dev.penstock.storage.model.PublicationFacts.Unpublished;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransformNamesTest {

    private static final Published PUBLISHED = new Published(
            true,
            Map.of("public.users", List.of("id", "name", "password"), "tenant_1.bills", List.of("id", "total")),
            Map.of(),
            Map.of(),
            new PublicationFacts(
                    "pub",
                    false,
                    List.of(),
                    Map.of(
                            "public.users",
                            new Table(
                                    List.of("id"), List.of("email"), List.of(), true, "", false, List.of(), Map.of())),
                    Map.of(
                            "public.user", new Unpublished(Kind.TABLE, ""),
                            "public.visits", new Unpublished(Kind.BY_PARTITIONS, ""))),
            List.of(),
            false);

    private static TransformNames names(String transform, Published published) {
        return new TransformNames(
                Transforms.of(transform),
                EventFilter.ALL,
                GroupFilter.compile(EventFilter.ALL),
                published,
                new StreamRules(Transforms.of(transform).columns(), Lineage.NONE, StreamRules.NOW));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'exclude':{'public.usres':['password']}}  | MISTYPED | did you mean public.users?
            {'exclude':{'pubilc.*':['password']}}      | MISTYPED | did you mean public.*?
            {'exclude':{'public.users':['pasword']}}   | MISTYPED | did you mean password?
            {'mask':{'*.*':['Password']}}              | MISTYPED | did you mean password?
            {'rename':{'tenant_*.bills':{'totl':'t'}}} | MISTYPED | did you mean total?
            {'exclude':{'public.visits':['ip']}}       | MISTYPED | under the names of its partitions
            {'include':{'public.users':['id','pw']}}   | UNKNOWN  | there is no column pw in public.users
            {'body':'record.nmae'}                     | UNKNOWN  | ^
            {'body':'record.password','exclude':{'*.*':['password']}} | UNKNOWN | in transform.body
            {'exclude':{'public.invoices':['iban']}}   | NOT_YET  | was not found in the database
            {'exclude':{'public.user':['iban']}}       | NOT_YET  | sources add-table
            {'exclude':{'shop_*.*':['iban']}}          | NOT_YET  | matches no published table
            {'exclude':{'*.*':['iban']}}               | NOT_YET  | there is no column iban
            {'rename':{'*.*':{'name':'id'}}}           | FAILS    | id and name of public.users would both be named id
            """)
    void shouldRefuseWhatIsDoubtfulEnoughAndWarnOfAll(String transform, Doubt doubt, String expected) {
        TransformNames names = names(transform, PUBLISHED);
        TransformNames allowed = names(transform.replaceFirst("\\{", "{'allow_unknown':true,"), PUBLISHED);

        assertThat(names.warnings()).singleElement().asString().contains(expected);
        for (Doubt least : Doubt.values()) {
            assertThat(names.refusal(least).isPresent()).isEqualTo(doubt.compareTo(least) >= 0);
            assertThat(allowed.refusal(least).isPresent()).isEqualTo(doubt == Doubt.FAILS);
        }
    }

    @Test
    void shouldCorrectAllRulesOfAKindAndNotOfferToAllowAMistypedName() {
        String mistyped = "{'exclude':{'public.users':['later','nmae','pasword'],'tenant_1.bills':['total']}}";

        assertThat(names(mistyped, PUBLISHED).refusal(Doubt.UNKNOWN).orElseThrow())
                .contains("`--exclude public.users=later,name,password --exclude tenant_1.bills=total`\nReason: ")
                .doesNotContain("allow");
        assertThat(names("{'exclude':{'public.users':['later']}}", PUBLISHED)
                        .refusal(Doubt.UNKNOWN)
                        .orElseThrow())
                .contains("--allow-unknown");
    }

    @Test
    void shouldAcceptRightNamesAndAllWhileNothingIsKnown() {
        String right = "{'exclude':{'public.users':['email']},'rename':{'*.*':{'total':'sum'}},'body':'record.sum'}";

        assertThat(names(right, PUBLISHED).warnings()).isEmpty();
        assertThat(names("{'exclude':{'public.usres':['x']}}", Published.UNKNOWN)
                        .warnings())
                .isEmpty();
    }

    @Test
    void shouldAcceptFormerNamesAndAncestorsButReportANameThatNoVersionHas() {
        Migrations history = new Migrations()
                .run(
                        "create public.usres id name pasword; rename public.usres pasword password; move public.usres public.users")
                .run("child tenant_1.bills public.visits id total");
        String former = "{'exclude':{'public.usres':['pasword'],'public.visits':['total']}}";

        TransformNames names = new TransformNames(
                Transforms.of(former),
                EventFilter.ALL,
                GroupFilter.compile(EventFilter.ALL),
                PUBLISHED,
                history.rules(former, StreamRules.NOW));

        assertThat(names.refusal(Doubt.UNKNOWN)).isEmpty();
        assertThat(names.warnings()).singleElement().asString().contains("the rule still applies");
        assertThat(names.untraceable()).isEmpty();
        assertThat(names("{'mask':{'public.users':['pw']}}", PUBLISHED).untraceable())
                .containsExactly("public.users.pw");
    }
}
